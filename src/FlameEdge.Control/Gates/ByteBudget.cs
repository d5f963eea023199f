using System.Globalization;
using System.Text.Json;
using FlameEdge.State;

namespace FlameEdge.Control.Gates;

/// <summary>Counts and stores the bytes exchanged with the broker each day, in the gateway's local time.</summary>
/// <remarks>
/// Thread-safe. The count is saved only on request, so a kill loses the bytes since then. Setting the clock back does not reset the count.
/// </remarks>
internal sealed class ByteBudget
{
    private const string Collection = "budget";
    private const string Key = "today";
    private readonly IStateStore _state;
    private readonly TimeProvider _time;
    private readonly Func<long> _counter;
    private readonly Lock _gate = new();
    private long _counted;
    private string _day;
    private long _spent;
    private long _saved = -1;

    private ByteBudget(IStateStore state, TimeProvider time, Func<long> counter, string day, long spent)
    {
        _state = state;
        _time = time;
        _counter = counter;
        _day = day;
        _spent = spent;
        _counted = counter();
    }

    /// <summary>Bytes spent today, both ways.</summary>
    public long BytesToday
    {
        get
        {
            lock (_gate)
            {
                Count();
                return _spent;
            }
        }
    }

    /// <summary>Opens the budget and continues from the stored count.</summary>
    /// <param name="state">The store for the count.</param>
    /// <param name="time">The clock whose local time zone defines the days.</param>
    /// <param name="counter">Returns the bytes sent and received since the process started. It never decreases.</param>
    public static async Task<ByteBudget> OpenAsync(
        IStateStore state,
        TimeProvider time,
        Func<long> counter,
        CancellationToken cancellationToken
    )
    {
        var (day, spent) = Read(await state.ReadAsync(Collection, Key, cancellationToken)) ?? (Today(time), 0);
        return new(state, time, counter, day, spent);
    }

    /// <summary>Saves the count if it has changed. Call it about once a minute, and at shutdown.</summary>
    public async Task SaveAsync(CancellationToken cancellationToken)
    {
        (string Day, long Spent) now;
        lock (_gate)
        {
            Count();
            if (_spent == _saved)
            {
                return;
            }

            now = (_day, _spent);
        }

        await _state.CommitAsync(
            [new StateChange(Collection, Key, System.Text.Encoding.ASCII.GetBytes($$"""{"day":"{{now.Day}}","bytes":{{now.Spent}}}"""))],
            cancellationToken
        );
        lock (_gate)
        {
            _saved = now.Spent;
        }
    }

    private static string Today(TimeProvider time) => time.GetLocalNow().ToString("yyyy-MM-dd", CultureInfo.InvariantCulture);

    private static (string Day, long Spent)? Read(byte[]? json)
    {
        if (json is null)
        {
            return null;
        }

        var root = JsonDocument.Parse(json).RootElement;
        // The day is not null, because this class wrote the JSON and the store verifies what it reads.
        return (root.GetProperty("day").GetString()!, root.GetProperty("bytes").GetInt64());
    }

    private void Count()
    {
        var total = _counter();
        var today = Today(_time);
        var more = Math.Max(0, total - _counted);
        _counted = total;
        _spent = string.CompareOrdinal(today, _day) > 0 ? more : _spent + more;
        _day = today;
    }
}
