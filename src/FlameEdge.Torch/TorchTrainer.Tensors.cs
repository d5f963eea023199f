using FlameEdge.Models.Modules;
using FlameEdge.Torch.Predicting;

namespace FlameEdge.Torch;

/// <content>Lists a module's tensors for its model file.</content>
internal sealed partial class TorchTrainer : IModuleTrainer
{
    ModuleTensors IModuleTrainer.TensorsOf(string module, long maxBytes)
    {
        using var call = _calls.Enter();
        return new(module, _network.SampleShape, _network.ClassCount, StateTensors.Of(_network, maxBytes));
    }
}
