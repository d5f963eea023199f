using System.Diagnostics.CodeAnalysis;
using System.Text.Json;
using System.Text.Json.Serialization.Metadata;
using FlameEdge.Diagnostics;
using FlameEdge.Federated.Exchange;
using FlameEdge.Models.Loops;
using FlameEdge.Parameters;
using FlameEdge.Parameters.Tensors;
using FlameEdge.State;

namespace FlameEdge.Trainers;

/// <summary>The requests to a child and its answers. Each is a safetensors document with JSON in its metadata.</summary>
/// <remarks>
/// Values are not copied on their way. A method throws <see cref="PayloadException"/> if the child sends something else than its answer,
/// and <see cref="IOException"/> if the pipe is closed.
/// </remarks>
internal sealed class ChildPipe(Stream pipe)
{
    /// <summary>The buffer that each side asks the system for. With a small one, both wake up thousands of times for a model.</summary>
    public const int BufferBytes = 1 << 20;

    private const string MessageKey = "flameedge";

    // The first weights of a classifier of scikit-learn have its classes as metadata. Each child compares its own with them.
    private const string ClassesKey = "classes_";

    private const string OtherRelease = "its flameedge.py is of another release; remove the copy beside the script";

    // Only the first weights of a run have a size that is not known before.
    private const long MaxSavedBytes = 16L << 30;

    // Windows locks the memory of a whole read or write.
    private const int PartValues = 1 << 20;

    private readonly byte[] _piece = new byte[TensorFile.PieceBytes];

    /// <summary>Reads the child's first message.</summary>
    public async Task<(LoopOffer Offer, int Group)> ReadHelloAsync(CancellationToken cancellationToken)
    {
        var hello = await ReadAsync(ChildJson.Default.ChildHello, [], cancellationToken);
        if (hello.Protocol != ChildHello.Version)
        {
            throw new PayloadException(OtherRelease);
        }

        WeightTensor[] tensors =
        [
            .. hello.Shapes.Select(tensor => new WeightTensor(tensor.Key, tensor.Value ?? [])
            {
                IsInteger = hello.Integers.Contains(tensor.Key),
            }),
        ];
        return (new(tensors, hello.Rows, hello.CanEvaluate), hello.Group);
    }

    /// <summary>Copies all tensors of the child's model to a file.</summary>
    /// <exception cref="StateException">The file cannot be written.</exception>
    public async Task SaveAsync(Stream target, CancellationToken cancellationToken)
    {
        await WriteHeaderAsync(new("save"), [], cancellationToken);
        var header = await ReadHeaderAsync(cancellationToken);
        if (header.DataBytes > MaxSavedBytes)
        {
            throw new PayloadException($"its model has more than {MaxSavedBytes >> 30} GiB");
        }

        var metadata = header.Metadata.Where(static entry => entry.Key != MessageKey).ToDictionary(StringComparer.Ordinal);
        Store(target, TensorHeader.Of(header.Entries, metadata).ToBytes(), isFirst: true);
        for (var left = header.DataBytes; left > 0; left -= _piece.Length)
        {
            var part = _piece.AsMemory(0, (int)Math.Min(left, _piece.Length));
            await pipe.ReadExactlyAsync(part, cancellationToken);
            Store(target, part.Span, isFirst: false);
        }
    }

    /// <summary>Sends the tensors of a model's file as they are stored, but not its frozen base.</summary>
    /// <returns>The child's hashes of that base.</returns>
    public async Task<Dictionary<string, string>> LoadAsync(OwnModel model, CancellationToken cancellationToken)
    {
        var metadata = ClassesOf(model.File.Header);
        var request = new ChildRequest("load") { Frozen = [.. model.Base.Names] };
        metadata[MessageKey] = JsonSerializer.Serialize(request, ChildJson.Default.ChildRequest);
        await pipe.WriteAsync(TensorHeader.Of(model.Base.Others, metadata).ToBytes(), cancellationToken);
        foreach (var entry in model.Base.Others)
        {
            for (var at = 0L; at < entry.Bytes; at += _piece.Length)
            {
                var part = _piece.AsMemory(0, (int)Math.Min(entry.Bytes - at, _piece.Length));
                model.File.ReadBytes(entry.Offset + at, part.Span);
                await pipe.WriteAsync(part, cancellationToken);
            }
        }

        var answer = await ReadAsync(ChildJson.Default.ChildAnswer, [], cancellationToken);
        return answer.Hashes is null && model.Base.Names.Count > 0 ? throw new PayloadException(OtherRelease) : answer.Hashes ?? [];
    }

    /// <summary>Sends a request with values, and reads the answer.</summary>
    /// <param name="change">Receives the values of the answer; empty if it has none.</param>
    [SuppressMessage("Performance", "CA1517", Justification = "The answer is written into its parts.")]
    public async Task<LoopReport> AskAsync(
        ChildRequest request,
        ParameterLayout layout,
        ReadOnlyMemory<float> values,
        Memory<float> change,
        CancellationToken cancellationToken
    )
    {
        TensorEntry[] tensors = [.. layout.Entries.Select(static entry => new TensorEntry(entry.Name, TensorType.Float32, entry.Shape))];
        await WriteHeaderAsync(request, tensors, cancellationToken);
        foreach (var part in ParameterBytes.PartsOf(values, PartValues))
        {
            await pipe.WriteAsync(part, cancellationToken);
        }

        var answer = await ReadAsync(ChildJson.Default.ChildAnswer, change.IsEmpty ? [] : tensors, cancellationToken);
        foreach (var part in ParameterBytes.PartsOf(change, PartValues))
        {
            await pipe.ReadExactlyAsync(part, cancellationToken);
        }

        var numbers = answer.Numbers.ToDictionary(static one => one.Key, static one => one.Value ?? double.NaN, StringComparer.Ordinal);
        return new(numbers, answer.HasReadProximal, answer.ReadSettings()) { ChangedFrozen = answer.Changed };
    }

    /// <summary>Lets the child's loop end. There is no answer.</summary>
    public Task EndAsync(CancellationToken cancellationToken) => WriteHeaderAsync(new("end"), [], cancellationToken);

    // A fault of the disk must not look like one of the pipe. A repeated request begins the file again.
    private static void Store(Stream target, ReadOnlySpan<byte> bytes, bool isFirst)
    {
        try
        {
            if (isFirst)
            {
                target.SetLength(0);
            }

            target.Write(bytes);
        }
        catch (IOException error)
        {
            throw DurableFile.Unwritable("the file of the first weights", error);
        }
    }

    private async Task WriteHeaderAsync(ChildRequest request, IEnumerable<TensorEntry> tensors, CancellationToken cancellationToken)
    {
        var message = new Dictionary<string, string> { [MessageKey] = JsonSerializer.Serialize(request, ChildJson.Default.ChildRequest) };
        await pipe.WriteAsync(TensorHeader.Of(tensors, message).ToBytes(), cancellationToken);
    }

    private async Task<TensorHeader> ReadHeaderAsync(CancellationToken cancellationToken)
    {
        await pipe.ReadExactlyAsync(_piece.AsMemory(0, TensorHeader.PrefixBytes), cancellationToken);
        var json = new byte[HeaderReader.LengthOf(_piece)];
        await pipe.ReadExactlyAsync(json, cancellationToken);
        return HeaderReader.Read(json);
    }

    // Reads a message up to its values, which must be those of the expected tensors in their order.
    private async Task<T> ReadAsync<T>(JsonTypeInfo<T> type, TensorEntry[] expected, CancellationToken cancellationToken)
    {
        var header = await ReadHeaderAsync(cancellationToken);
        var wanted = TensorHeader.Of(expected).Entries.ToDictionary(static entry => entry.Name, StringComparer.Ordinal);
        if (header.Entries.Count != wanted.Count || !header.Entries.All(entry => AreSame(entry, wanted.GetValueOrDefault(entry.Name))))
        {
            throw new PayloadException("its tensors are not those of the request");
        }

        try
        {
            return JsonSerializer.Deserialize(header.Metadata.GetValueOrDefault(MessageKey, ""), type)
                ?? throw new PayloadException("its message is empty");
        }
        catch (JsonException error)
        {
            throw new PayloadException("its message is not one of flameedge.py", error);
        }
    }

    private static Dictionary<string, string> ClassesOf(TensorHeader header) =>
        header.Metadata.Where(static entry => entry.Key == ClassesKey).ToDictionary(StringComparer.Ordinal);

    private static bool AreSame(TensorEntry entry, TensorEntry? wanted) =>
        entry.Type == wanted?.Type && entry.Offset == wanted.Offset && entry.Shape.SequenceEqual(wanted.Shape);
}
