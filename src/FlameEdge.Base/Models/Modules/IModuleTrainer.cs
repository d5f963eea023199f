namespace FlameEdge.Models.Modules;

/// <summary>A trainer that can list all tensors of a user's module, also those that it does not learn.</summary>
internal interface IModuleTrainer
{
    /// <summary>Lists the tensors.</summary>
    /// <param name="module">The module's name in the job.</param>
    /// <param name="maxBytes">The most bytes of values to include. The smallest tensors come first.</param>
    ModuleTensors TensorsOf(string module, long maxBytes);
}
