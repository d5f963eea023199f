using System.Numerics.Tensors;
using FlameEdge.Parameters;

namespace FlameEdge.Federated.Ring;

/// <summary>
/// One member's part of a ring all-reduce: in each step it sends a range of its values, then takes the range that arrives.
/// </summary>
/// <remarks>
/// The values are scaled by weight / total at the start, so the final sums are weighted means. This class only computes; the caller handles
/// links, timeouts and repair. A member that fails midway leaves partial sums, so a repaired ring must start again from each member's own
/// values. Not thread-safe.
/// </remarks>
internal sealed class RingMember
{
    private readonly RingSchedule _schedule;
    private readonly int _position;
    private readonly float[] _values;
    private int _step;

    /// <param name="schedule">The ring's schedule.</param>
    /// <param name="position">This member's position, in 0..n−1.</param>
    /// <param name="values">This member's values. They are copied.</param>
    /// <param name="weight">The weight of the values, such as the number of samples; at least 0.</param>
    /// <param name="total">Weights of all members together, above 0.</param>
    /// <exception cref="ArgumentException">A number is out of range, or a value is not finite.</exception>
    public RingMember(RingSchedule schedule, int position, ReadOnlySpan<float> values, long weight = 1, long total = 1)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(position);
        ArgumentOutOfRangeException.ThrowIfGreaterThanOrEqual(position, schedule.Members);
        ArgumentOutOfRangeException.ThrowIfNotEqual(values.Length, schedule.Length, nameof(values));
        ArgumentOutOfRangeException.ThrowIfNegative(weight);
        ArgumentOutOfRangeException.ThrowIfNegativeOrZero(total);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(weight, total);
        RequireFinite(values);
        _schedule = schedule;
        _position = position;
        _values = values.ToArray();
        if (weight != total)
        {
            TensorPrimitives.Multiply(_values, (float)((double)weight / total), _values);
        }
    }

    /// <summary>True when all steps are done and <see cref="Values"/> holds the result.</summary>
    public bool IsComplete => _step == _schedule.Steps;

    /// <summary>The current values, which are partial sums until the ring is complete.</summary>
    public ReadOnlySpan<float> Values => _values;

    /// <summary>The chunk to send in the present step.</summary>
    public RingRange OutgoingRange => _schedule.Chunk(_schedule.SentChunk(_position, Step()));

    /// <summary>The chunk expected in the present step.</summary>
    public RingRange IncomingRange => _schedule.Chunk(_schedule.ReceivedChunk(_position, Step()));

    /// <summary>The values to send to the right neighbour in the current step. Copy them before calling <see cref="Receive"/>.</summary>
    public ReadOnlySpan<float> Outgoing => Slice(OutgoingRange);

    /// <summary>Applies the values from the left neighbour and ends the step.</summary>
    /// <exception cref="ArgumentException">
    /// The length differs from <see cref="IncomingRange"/>, or a value is not finite. The step does not end then.
    /// </exception>
    public void Receive(ReadOnlySpan<float> incoming)
    {
        var place = Slice(IncomingRange);
        ArgumentOutOfRangeException.ThrowIfNotEqual(incoming.Length, place.Length, nameof(incoming));
        RequireFinite(incoming);
        if (_schedule.IsReduce(_step))
        {
            ParameterMath.AddScaled(incoming, 1, place);
        }
        else
        {
            incoming.CopyTo(place);
        }

        _step++;
    }

    private int Step() => IsComplete ? throw new InvalidOperationException("the ring is complete") : _step;

    private Span<float> Slice(RingRange range) => _values.AsSpan(range.From, range.Length);

    private static void RequireFinite(ReadOnlySpan<float> values)
    {
        // IsFiniteAll is false for an empty span, and a ring with more members than values sends empty ranges.
        if (!values.IsEmpty && !TensorPrimitives.IsFiniteAll(values))
        {
            throw new ArgumentException("a value of the ring is not finite", nameof(values));
        }
    }
}
