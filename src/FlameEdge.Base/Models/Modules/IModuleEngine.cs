namespace FlameEdge.Models.Modules;

/// <summary>An engine that predicts with the modules that a program has added to it.</summary>
internal interface IModuleEngine
{
    /// <summary>True if the program has added a module of this name.</summary>
    bool HasModule(string name);

    /// <summary>Creates the file's module, with the file's values.</summary>
    /// <param name="file">The file.</param>
    /// <param name="part">The values to load and the result to give, in a site's file; null for the plain tensors and the logits.</param>
    /// <exception cref="Diagnostics.FlameEdgeException">The engine has no such module, or the module does not fit the file.</exception>
    ILearnedModule Open(ModuleFile file, ModulePart? part);
}
