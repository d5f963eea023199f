using System.Buffers;
using FlameEdge.Federated.Aggregation;
using FlameEdge.Federated.Exchange;
using FlameEdge.Parameters;
using FlameEdge.Parameters.Codecs;

namespace FlameEdge.Federated.Training;

/// <summary>
/// The state that a client carries from round to round, as one blob. It is stored with its update, so a repeated round starts from the same
/// state and gives the same bytes.
/// </summary>
/// <param name="vectors">In the order in which they are stored.</param>
internal sealed class CarriedVectors(IReadOnlyList<StateVector> vectors)
{
    private readonly ParameterLayout? _layout =
        vectors.Count == 0
            ? null
            : ParameterLayout.Of(
                vectors.Select(vector => ($"client/{vector.Name}", (IReadOnlyList<int>)[vector.Values.Length], ParameterKind.Buffer))
            );

    /// <summary>True if nothing is carried.</summary>
    public bool IsEmpty => _layout is null;

    /// <summary>Encodes the vectors; empty if nothing is carried.</summary>
    public ReadOnlySequence<byte> Save()
    {
        if (_layout is null)
        {
            return default;
        }

        var values = new ParameterSet(_layout);
        var offset = 0;
        foreach (var vector in vectors)
        {
            vector.Values.Span.CopyTo(values.Values[offset..]);
            offset += vector.Values.Length;
        }

        return ModelWriter.Encode(UpdateCodec.Plain, values);
    }

    /// <summary>Restores the vectors from a blob. Without a blob, sets them to zero.</summary>
    public void Load(byte[]? content)
    {
        if (_layout is null)
        {
            return;
        }

        var values = new ParameterSet(_layout);
        if (content is not null)
        {
            UpdateCodec.Plain.Decode(new ReadOnlySequence<byte>(content), _layout, values.Values);
        }

        var offset = 0;
        foreach (var vector in vectors)
        {
            values.Values.Slice(offset, vector.Values.Length).CopyTo(vector.Values.Span);
            offset += vector.Values.Length;
        }
    }
}
