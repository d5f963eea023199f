using FlameEdge.Diagnostics;
using FlameEdge.Fuzzing.Inputs;
using FlameEdge.Fuzzing.Running;
using FlameEdge.Models.Loops;
using FlameEdge.Parameters;
using FlameEdge.Parameters.Tensors;
using FlameEdge.Trainers;

namespace FlameEdge.Fuzzing.Targets;

/// <summary>Safetensors: the file of a job with an own loop, and the messages of a child process.</summary>
internal static class WeightParsers
{
    private const string Code = "Parameters.Tensors Models.Loops.OwnModel Models.Loops.WeightFiles";
    private const string Hello = """{"protocol":1,"rows":3,"can_evaluate":true,"group":0,"shapes":{"w":[2]},"integers":[]}""";

    private static readonly TensorHeader s_header = TensorHeader.Aligned(
        TensorType.All.Select(static type => new TensorEntry($"{type.Name}.running_var", type, [2, 1])),
        new Dictionary<string, string> { ["format"] = "pt" }
    );

    public static Parser[] All() =>
        [
            new(
                "safetensors file",
                Code,
                () =>
                    [
                        [.. s_header.ToBytes(), .. new byte[s_header.DataBytes]],
                    ],
                Open,
                typeof(ModelMismatchException)
            ),
            new(
                "header of a safetensors file",
                Code,
                () => [s_header.ToBytes()[TensorHeader.PrefixBytes..]],
                json => Open([.. BitConverter.GetBytes((long)json.Length), .. json, .. new byte[s_header.DataBytes]]),
                typeof(ModelMismatchException)
            )
            {
                Editor = JsonEditor.Apply,
            },
            new(
                "messages of a child",
                "Trainers.ChildPipe",
                () =>
                    [
                        [
                            .. Message(Hello),
                            .. Message("""{"numbers":{"loss":1,"steps":null}}""", new TensorEntry("w", TensorType.Float32, [2])),
                        ],
                    ],
                input => TalkAsync(input).GetAwaiter().GetResult(),
                typeof(PayloadException),
                typeof(EndOfStreamException)
            )
            {
                // A pipe has no length, so a header's room is made before it arrives.
                SpareBytes = 3L * HeaderReader.MaxBytes,
            },
        ];

    private static byte[] Message(string json, params TensorEntry[] tensors)
    {
        var header = TensorHeader.Of(tensors, new Dictionary<string, string> { ["flameedge"] = json });
        return [.. header.ToBytes(), .. new byte[header.DataBytes]];
    }

    private static void Open(byte[] input)
    {
        using var model = OwnModel.Open(new() { Kind = "own", Path = Scratch.Write("a.safetensors", input) });
        var values = new float[model.Layout.Length];
        model.Save(values);
        model.Write(Stream.Null, values);
    }

    private static async Task TalkAsync(byte[] input)
    {
        await using var stream = new PlayedChild(input);
        var pipe = new ChildPipe(stream);
        await pipe.ReadHelloAsync(CancellationToken.None);
        var layout = ParameterLayout.Of([("w", [2], ParameterKind.Trainable)]);
        await pipe.AskAsync(new("train"), layout, new float[2], new float[2], CancellationToken.None);
    }

    private sealed class PlayedChild(byte[] answers) : MemoryStream(answers)
    {
        public override ValueTask WriteAsync(ReadOnlyMemory<byte> buffer, CancellationToken cancellationToken = default) => default;
    }
}
