using System.Text;
using FlameEdge.Agent;
using FlameEdge.Control.Fleet;
using FlameEdge.Diagnostics;
using FlameEdge.Models;
using FlameEdge.Onnx.Format;
using FlameEdge.Topology;
using Google.Protobuf;
using Microsoft.Extensions.Logging.Abstractions;

namespace FlameEdge.Onnx.Tests;

/// <summary>A model file of a device that is no good: whatever its reader names, other machines read none of it.</summary>
public class QuotedModelTests
{
    private const string Secret = "Canary-5150";

    private static readonly Action<ModelProto>[] s_places =
    [
        model => model.Graph.Node[0].OpType = Secret,
        model => model.Graph.Node[0].Input[0] = Secret,
        model => model.Graph.Node[1].Output[0] = Secret,
        model => model.Graph.Node[0].Domain = Secret,
        model => model.Graph.Input.Add(new ValueInfoProto { Name = Secret }),
        model => model.Graph.Output[0].Name = Secret,
        model =>
            model.Graph.Initializer.Add(
                new TensorProto
                {
                    Name = Secret,
                    DataType = 1,
                    Dims = { 3 },
                }
            ),
        model => model.OpsetImport.Clear(),
        model => model.ProducerName = Secret,
    ];

    public static TheoryData<ulong> Seeds => [.. Enumerable.Range(1, 8).Select(seed => (ulong)seed)];

    [Theory]
    [MemberData(nameof(Seeds))]
    public void No_reason_holds_what_the_file_holds(ulong seed)
    {
        var generator = new PortableRandom(seed, 1);
        var quoted = 0;
        var failed = 0;
        for (var mutant = 0; mutant < 40; mutant++)
        {
            var model = ModelBytes.Classifier();
            for (var change = generator.Below(3); change >= 0; change--)
            {
                s_places[generator.Below(s_places.Length)](model);
            }

            var bytes = mutant % 4 == 0 ? Encoding.UTF8.GetBytes(Secret + model) : model.ToByteArray();
            ModelBytes.WithFile(mutant % 5 == 0 ? bytes[..generator.Below(bytes.Length)] : bytes, path =>
            {
                if (
                    Record.Exception(() =>
                        new OnnxEngine().Open(new ModelSpec { Kind = "onnx", Path = path }, [4], 3, new TrainingSpec()).Dispose()
                    )
                    is not { } error
                )
                {
                    return;
                }

                failed++;
                quoted += error.Message.Contains(Secret, StringComparison.Ordinal) ? 1 : 0;
                Assert.DoesNotContain(Secret, Faults(path).ReasonOf(error), StringComparison.Ordinal);
            });
        }

        // Else this would prove nothing.
        Assert.InRange(quoted, 1, failed);
    }

    [Fact]
    public void A_model_that_is_not_there_is_called_by_the_jobs_name_for_it() => ModelBytes.WithFile([], path =>
        {
            var absent = path + ".absent";

            var error = Assert.Throws<ModelMismatchException>(() =>
                new OnnxEngine().Open(new ModelSpec { Kind = "onnx", Path = absent }, [4], 3, new TrainingSpec())
            );

            Assert.Equal("the model file 'model.onnx.absent' does not exist; correct its path", Faults(absent).ReasonOf(error));
        });

    private static DataFaults Faults(string path) =>
        // A file has a folder.
        new(new DataAccess(Path.GetDirectoryName(path)!, () => s_facts, new Dictionary<string, string>()), path, NullLogger.Instance);

    private static readonly AgentFacts s_facts = new()
    {
        Birth = new AgentBirth
        {
            Agent = "edge",
            Incarnation = 1,
            Version = "test",
            Hardware = new HardwareFacts
            {
                Architecture = "x64",
                Cores = 1,
                MemoryBytes = 1,
                FreeStorageBytes = 1,
            },
            Limits = new AgentLimits(),
        },
    };
}
