using FlameEdge.Models;
using FlameEdge.Testing.Models;
using FlameEdge.Topology;
using FlameEdge.Torch.Native;
using static TorchSharp.torch;

namespace FlameEdge.Torch.Tests;

/// <summary>Training leaves the settings of a program that uses TorchSharp itself as they were.</summary>
[Collection(nameof(MemoryTests))]
public sealed class GuestTests
{
    private static readonly Dataset s_data = TestModels.Clusters(16, 3, seed: 1, shape: 4);
    private static readonly ModelSpec s_module = new() { Kind = "torch", Module = "net" };

    public GuestTests() => TorchRuntime.Start();

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact]
    public void The_random_numbers_of_the_program_go_on_as_without_training()
    {
        var engine = new TorchEngine().AddModule("net", static (_, classes) => nn.Sequential(nn.Dropout(0.5), nn.Linear(4, classes)));
        manual_seed(5);
        float[] usual = [Draw(), Draw()];
        manual_seed(5);
        var first = Draw();

        using var trainer = Trainers.Open(s_module, s_data, engine: engine);
        trainer.Initialize(1);
        trainer.Train(s_data, 2, Token);

        Assert.Equal(usual, new[] { first, Draw() });

        static float Draw()
        {
            using var value = rand(1);
            return value.item<float>();
        }
    }

    [Fact]
    public void The_threads_of_a_job_apply_only_to_its_own_operators()
    {
        var usual = get_num_threads();
        List<int> seen = [];
        var engine = new TorchEngine().AddModule("net", (_, classes) =>
        {
            var layer = nn.Linear(4, classes);
            layer.register_forward_pre_hook(
                (_, input) =>
                {
                    seen.Add(get_num_threads());
                    return input;
                }
            );
            return layer;
        });
        using var trainer = Trainers.Open(
            s_module,
            s_data,
            new TrainingSpec
            {
                Threads = usual + 1,
                BatchSize = null,
                Epochs = 1,
            },
            engine
        );
        trainer.Initialize(1);
        seen.Clear();

        trainer.Train(s_data, 2, Token);
        trainer.Evaluate(s_data, Token);
        using var pass = trainer.OpenPass([]);
        pass.Forward(s_data.Features, new float[s_data.Count * 3]);

        Assert.Equal([usual + 1, usual + 1, usual + 1], seen);
        Assert.Equal(usual, get_num_threads());
    }
}
