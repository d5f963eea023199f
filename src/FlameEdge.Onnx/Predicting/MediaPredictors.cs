using System.Security.Cryptography;
using FlameEdge.Diagnostics;
using FlameEdge.Files;
using FlameEdge.Models;

namespace FlameEdge.Onnx.Predicting;

/// <summary>The predictors of pictures and sound that an agent's monitors have open. They must fit its memory. Thread-safe.</summary>
/// <remarks>Equal files share one predictor, because a trial opens both its models a second time.</remarks>
/// <param name="engines">The program's engines, for a file that needs a module.</param>
/// <param name="limitBytes">Returns the agent's <c>limits.memoryBytes</c>; null without a limit.</param>
internal sealed class MediaPredictors(IReadOnlyList<IEngine> engines, Func<long?> limitBytes)
{
    /// <summary>Smaller files are not worth a collection or a refusal.</summary>
    public const int LargeBytes = 4 << 20;

    private const long Megabyte = 1_000_000;

    // The figures are lower bounds, so that no model is refused that would fit. docs/reports/models.md has the measured ones.
    private const long AgentBytes = 95 * Megabyte;

    // The file, the checked copy, the runtime's parsed copy, its tensors, and those that it arranges for the processor.
    private const int OpeningCopies = 5;

    // The runtime's tensors in both forms, and the room for the values of a picture.
    private const int OpenCopies = 3;

    private readonly Lock _gate = new();
    private readonly Dictionary<string, (Predictor Predictor, long Bytes, int Users)> _open = new(StringComparer.Ordinal);

    /// <summary>Opens a predictor. Each call needs its own <see cref="Return"/>.</summary>
    /// <exception cref="ModelMismatchException">The file is not a predictor, or does not fit the memory.</exception>
    public Predictor Take(byte[] content, string name)
    {
        var hash = Convert.ToHexString(SHA256.HashData(content));
        lock (_gate)
        {
            var (predictor, _, users) = _open.GetValueOrDefault(hash);
            predictor ??= Open(content, name);
            _open[hash] = (predictor, content.Length, users + 1);
            return predictor;
        }
    }

    /// <summary>Closes a predictor after its last user.</summary>
    public void Return(Predictor predictor)
    {
        lock (_gate)
        {
            var (hash, (_, bytes, users)) = _open.Single(one => one.Value.Predictor == predictor);
            _open[hash] = (predictor, bytes, users - 1);
            if (users == 1)
            {
                _open.Remove(hash);
                predictor.Dispose();
            }
        }
    }

    private Predictor Open(byte[] content, string name)
    {
        var isLarge = content.Length > LargeBytes;
        var others = OpenCopies * _open.Values.Sum(static one => one.Bytes);
        var needed = AgentBytes + others + ((long)OpeningCopies * content.Length);
        if (isLarge && limitBytes() is { } limit && needed > limit)
        {
            throw new ModelMismatchException(
                $"{name} needs at least {needed / Megabyte} MB{(others > 0 ? " beside the models in use" : "")}, and the agent has "
                    + $"{limit / Megabyte} MB; raise limits.memoryBytes, or use a smaller network or one of features: texture"
            );
        }

        var file = TextureCut.Of(PredictorFile.Parse(content, name)) with { IsKept = false };
        if (isLarge)
        {
            // The check has left a copy of the weights, whose memory the runtime cannot use.
            HeapRoom.GiveBack();
        }

        return Predictor.Open(file, name, engines);
    }
}
