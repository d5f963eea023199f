using FlameEdge.Testing.Models;

namespace FlameEdge.Torch.Tests;

public sealed class DisposalTests() : DisposalContract(new TorchEngine());
