using System.Globalization;
using System.Text.Json;
using FlameEdge.State;

namespace FlameEdge.Control.Gates;

/// <summary>Counts a day's bytes over the broker, durably. The day is the device's own.</summary>
/// <remarks>Thread-safe. The count is saved when told; a kill forgets what came since. A clock set back does not forgive what was spent: the count goes on.</remarks>
public sealed class ByteBudget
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

    /// <summary>Goes on where the state says that the day stands.</summary>
    /// <param name="state">Where the count is kept.</param>
    /// <param name="time">The clock; days are of its local zone.</param>
    /// <param name="counter">Bytes since the process started, both ways; never falls.</param>
    /// <param name="cancellationToken">Gives up.</param>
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

    /// <summary>Saves the count where it has changed; to be called every minute or so, and at the end.</summary>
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
            _saved = _spent;
        }

        await _state.CommitAsync(
            [new StateChange(Collection, Key, System.Text.Encoding.ASCII.GetBytes($$"""{"day":"{{now.Day}}","bytes":{{now.Spent}}}"""))],
            cancellationToken
        );
    }

    private static string Today(TimeProvider time) => time.GetLocalNow().ToString("yyyy-MM-dd", CultureInfo.InvariantCulture);

    private static (string Day, long Spent)? Read(byte[]? json)
    {
        if (json is null)
        {
            return null;
        }

        var root = JsonDocument.Parse(json).RootElement;
        return (root.GetProperty("day").GetString()!, root.GetProperty("bytes").GetInt64()); // We wrote it, and the store checks what it reads.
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
