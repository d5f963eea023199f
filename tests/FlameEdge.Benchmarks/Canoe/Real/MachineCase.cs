using System.Text.Json;
using System.Text.Json.Serialization;
using System.Text.RegularExpressions;

namespace FlameEdge.Benchmarks.Canoe.Real;

/// <summary>A fault that one machine knows and another meets.</summary>
/// <param name="Set">The kind of machine. Each set counts the same in a mean.</param>
/// <param name="Target">The machine that meets the fault.</param>
/// <param name="Helpers">Machines that know it. The first one helps.</param>
internal sealed partial record MachineCase(string Set, MachineRows Target, MachineRows[] Helpers)
{
    private static readonly JsonSerializerOptions s_options = new(JsonSerializerDefaults.Web)
    {
        NumberHandling = JsonNumberHandling.AllowNamedFloatingPointLiterals,
        RespectNullableAnnotations = true,
        RespectRequiredConstructorParameters = true,
    };

    /// <summary>Reads a JSON list of cases.</summary>
    /// <exception cref="InvalidDataException">The file has another form.</exception>
    public static IReadOnlyList<MachineCase> Read(string path)
    {
        MachineCase[] cases;
        try
        {
            // Python writes a missing value as NaN without quotes, which is no JSON.
            var text = NonFinite().Replace(File.ReadAllText(path), "\"$&\"");
            cases = JsonSerializer.Deserialize<MachineCase[]>(text, s_options) ?? [];
        }
        catch (JsonException error)
        {
            throw new InvalidDataException($"{path} is no list of cases: {error.Message}", error);
        }

        foreach (var (number, one) in cases.Index())
        {
            if (one.Helpers is not [{ Usual: [var first, ..], Labelled.Length: > 0 } helper, ..] || one.Target.Usual.Length == 0)
            {
                throw new InvalidDataException(
                    $"{path}, case {number + 1}: it needs usual rows, and a helper with usual and labelled rows"
                );
            }

            if (helper.All.Concat(one.Target.All).Any(row => row.Length != first.Length))
            {
                throw new InvalidDataException($"{path}, case {number + 1}: not all rows have {first.Length} values");
            }
        }

        return cases.Length > 0 ? cases : throw new InvalidDataException($"{path} has no case");
    }

    [GeneratedRegex(@"(?<=[\[,]\s*)(NaN|-?Infinity)(?=\s*[\],])", RegexOptions.ExplicitCapture, matchTimeoutMilliseconds: 600_000)]
    private static partial Regex NonFinite();
}

/// <summary>The windows of one machine.</summary>
/// <param name="Usual">Healthy ones to learn from, without a label.</param>
/// <param name="Healthy">Later healthy ones, to be scored.</param>
/// <param name="Labelled">Those of the fault that may get a label, in their order.</param>
/// <param name="Fault">Later ones of the fault, to be scored.</param>
/// <param name="Other">Changes that are not this fault, to be scored.</param>
internal sealed record MachineRows(float[][] Usual, float[][] Healthy, float[][] Labelled, float[][] Fault, float[][] Other)
{
    /// <summary>All of them.</summary>
    [JsonIgnore]
    public IEnumerable<float[]> All => Usual.Concat(Healthy).Concat(Labelled).Concat(Fault).Concat(Other);
}
