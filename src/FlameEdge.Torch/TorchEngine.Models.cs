using FlameEdge.Models.Modules;
using FlameEdge.Torch.Native;
using FlameEdge.Torch.Predicting;

namespace FlameEdge.Torch;

/// <content>Predicts with the <c>model.safetensors</c> of a module.</content>
public sealed partial class TorchEngine : IModuleEngine
{
    /// <inheritdoc/>
    bool IModuleEngine.HasModule(string name) => _modules.ContainsKey(name);

    /// <inheritdoc/>
    ILearnedModule IModuleEngine.Open(ModuleFile file, ModulePart? part)
    {
        var create = _modules.GetValueOrDefault(file.Module) ?? throw file.Lacking();
        TorchRuntime.Start();
        return LearnedModule.Of(file, part, create);
    }
}
