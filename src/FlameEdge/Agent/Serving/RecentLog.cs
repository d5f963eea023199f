using FlameEdge.Control.Fleet;

namespace FlameEdge.Agent.Serving;

/// <summary>The last log lines, which an agent reports in its birth message. Thread-safe.</summary>
internal sealed class RecentLog(TimeProvider time)
{
    private const int MaxLines = 10;

    // Each update of Lines causes a new birth message of up to 4 KiB.
    private static readonly TimeSpan s_betweenRenewals = TimeSpan.FromSeconds(30);
    private readonly Lock _gate = new();
    private AgentLogLine[]? _newest;
    private long? _renewed;

    /// <summary>The lines that <c>TryRenew</c> copied last, oldest first. Null until it has copied any.</summary>
    public IReadOnlyList<AgentLogLine>? Lines { get; private set; }

    /// <summary>Adds a line. It replaces an equal one, so a repeated fault does not push out the others.</summary>
    public void Add(string line)
    {
        var text = NoticeSize.Short(line.ReplaceLineEndings(" "))!; // Short returns null only for a null argument.
        lock (_gate)
        {
            _newest = [.. (_newest ?? []).Where(known => known.Text != text).TakeLast(MaxLines - 1), new(time.GetUtcNow(), text)];
        }
    }

    /// <summary>Copies new lines to <see cref="Lines"/>, at most twice a minute. Returns true if it did.</summary>
    public bool TryRenew()
    {
        lock (_gate)
        {
            if (ReferenceEquals(_newest, Lines) || (_renewed is { } last && time.GetElapsedTime(last) < s_betweenRenewals))
            {
                return false;
            }

            Lines = _newest;
            _renewed = time.GetTimestamp();
            return true;
        }
    }
}
