using FlameEdge.Channels;
using FlameEdge.Diagnostics;
using FlameEdge.Live.Devices;
using FlameEdge.Live.Devices.Vibration;
using FlameEdge.Live.History;
using FlameEdge.Telemetry;
using FlameEdge.Telemetry.Collecting;

namespace FlameEdge.Live.Running;

/// <summary>Replies to requests for a device's history. It sends a few messages per turn, so that alarms are not delayed.</summary>
/// <param name="history">The devices' stored windows.</param>
/// <param name="hours">The devices' hourly figures.</param>
/// <param name="shown">The devices' earlier states.</param>
/// <param name="changes">The changes of the states that the devices send.</param>
/// <param name="labelled">The rows that people have labelled.</param>
internal sealed class HistoryReplies(
    DatasetMonitor monitor,
    IWindowHistory history,
    HourHistory hours,
    StateHistory shown,
    ChangeHistory changes,
    AnswerRows labelled,
    MonitorHost host
)
{
    private const int MaxAtOnce = 8;
    private readonly Queue<(LiveTopic Topic, byte[] Payload)> _waiting = new();

    /// <summary>Sends what is due.</summary>
    public async Task SendAsync(CancellationToken cancellationToken)
    {
        if (_waiting.Count == 0 && monitor.Requests.HistoryRequests.TryPeek(out var request))
        {
            // Clients repeat a request until its reply arrives. It stays queued during a slow read, so that the repeats add no work.
            try
            {
                await ReadAsync(request, cancellationToken);
            }
            finally
            {
                monitor.Requests.HistoryRequests.TryTake(out _);
            }
        }

        for (var sent = 0; sent < MaxAtOnce && _waiting.TryDequeue(out var message); sent++)
        {
            await host.TryPostAsync(message.Topic, message.Payload, cancellationToken);
        }

        if (_waiting.Count > 0 || monitor.Requests.HistoryRequests.HasMore)
        {
            monitor.Turns.Hurry();
        }
    }

    private async Task ReadAsync(HistoryRequest request, CancellationToken cancellationToken)
    {
        var topic = new LiveTopic(host.Agent, monitor.Terms.Dataset, request.Level, LiveKind.History);
        try
        {
            foreach (var part in await PartsAsync(request, cancellationToken))
            {
                _waiting.Enqueue((topic, part));
            }
        }
        catch (StateException exception)
        {
            host.Tell($"the history for {host.Board.TextOf(topic)} cannot be read: {exception.Message}");
        }
    }

    private async Task<IReadOnlyList<byte[]>> PartsAsync(HistoryRequest request, CancellationToken cancellationToken)
    {
        if (request.IsSpectrum)
        {
            return SpectrumParts.MessagesOf(monitor.Overview.BurstOf(request.Level), request.Mark, monitor.Terms);
        }

        var now = host.Time.GetUtcNow();
        var to = request.Until is { } until && until < now ? until : now;
        var level = request.Level;
        var from = to - request.Length;
        var usual = monitor.Overview.UsualOf(level);
        if (request.IsBrief)
        {
            var few = HistoryColumns.Of(await RowsAsync(level, from, to, cancellationToken), HistoryRequest.BriefRows);
            return HistoryParts.Of(request.Mark, monitor.Terms.Values, usual, few.ConvertAll(HistoryColumns.RowOf));
        }

        var modes = monitor.Overview.ModesOf(level);
        var days = hours.DaysKept(monitor.Count);
        IReadOnlyList<HistoryRow> rows;
        HistoryDetails details;
        if (request.IsHourly)
        {
            var figures = await hours.ReadAsync(level, from, to, now, modes, cancellationToken);
            rows = [.. figures.Select(static one => one.ToRow())];
            details = new(days, [.. figures.Select(static one => one.Usual)]) { Hours = HourHistory.StepOf(request.Length) };
        }
        else
        {
            var columns = HistoryColumns.Of(await RowsAsync(level, from, to, cancellationToken), HistoryParts.MaxRows);
            rows = columns.ConvertAll(HistoryColumns.RowOf);
            details = new(days, HistoryColumns.UsualOf(columns, modes));
        }

        var changed = await changes.ReadAsync(level, from, to, cancellationToken);
        details = details with
        {
            Shown = monitor.Overview.CaptionsOf(level, monitor.Terms),
            FalseAlarms = monitor.Overview.FalseAlarmsOf(level, now),
            Changes = [.. changed.Where(change => monitor.Terms.States.Contains(change.State))],
        };
        var states = await shown.ReadAsync(level, from, to, cancellationToken);
        var labels = GivenLabels.Of(await labelled.OfDeviceAsync(level, cancellationToken), from, to);
        return HistoryParts.Of(request.Mark, monitor.Terms.Values, usual, rows, states, monitor.Requests.AnswerClasses, labels, details);
    }

    // A peak may lie anywhere in its minute, so a stored minute counts if any of it lies in the period.
    private async Task<List<HistoryRow>> RowsAsync(
        string level,
        DateTimeOffset from,
        DateTimeOffset to,
        CancellationToken cancellationToken
    )
    {
        var step = history.Space.MinutesOfSpread(monitor.Count) * TimeSpan.TicksPerMinute;
        var first = new DateTimeOffset(from.UtcTicks / step * step, TimeSpan.Zero);
        var last = new DateTimeOffset((((to.UtcTicks - 1) / step) + 1) * step, TimeSpan.Zero).AddTicks(-1);
        last = last < to ? to : last;
        var values = monitor.Terms.Values;
        var (stored, others) = await history.ReadWholeAsync(level, first, last, cancellationToken);
        var present = ValuePlaces.Narrow([.. stored], ValuePlaces.Join(values, others), values);
        return
        [
            .. from row in monitor.Recent.WithMinutes(present, level, first, last)
            let time = Within(row.Time)
            where time == row.Time || row.Spread?.Count > 1
            select time == row.Time ? row : row with { Time = time },
        ];

        DateTimeOffset Within(DateTimeOffset time) =>
            time < from ? from
            : time > to ? to
            : time;
    }
}
