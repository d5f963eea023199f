using System.Globalization;
using System.Runtime.CompilerServices;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using FlameEdge.Channels;
using FlameEdge.Diagnostics;
using FlameEdge.Live;
using FlameEdge.Live.Devices;
using FlameEdge.Waiting;

namespace FlameEdge.Client.Devices;

/// <summary>Asks an agent for a device's last windows, and puts the parts of its answer together.</summary>
internal sealed class DeviceHistory(ILiveBoard live, DeviceId device, TimeSpan timeout, TimeProvider time)
{
    private static readonly TimeSpan s_askAgain = TimeSpan.FromSeconds(2);
    private readonly string _mark = Convert.ToHexStringLower(RandomNumberGenerator.GetBytes(6));

    /// <summary>The end of the period; null for now.</summary>
    public DateTimeOffset? Until { get; init; }

    /// <summary>True to get only a few recent windows and nothing else.</summary>
    public bool IsBrief { get; init; }

    /// <summary>True to get hourly figures.</summary>
    public bool IsHourly { get; init; }

    /// <summary>Receives what all windows of the reply share, also if it has none; null for no receiver.</summary>
    public Action<LiveWindow>? NoteCommon { get; init; }

    /// <summary>Streams the device's windows, oldest first.</summary>
    /// <exception cref="ChannelException">The agent refuses, or does not answer in time.</exception>
    public async IAsyncEnumerable<LiveWindow> ReadAsync(TimeSpan span, [EnumeratorCancellation] CancellationToken cancellationToken)
    {
        var parts = await GatherAsync(CommandOf(span), cancellationToken).ConfigureAwait(false);
        // The names are JSON strings, so none is null.
        string[] names = [.. parts[0].GetProperty("values").EnumerateArray().Select(static name => name.GetString()!)];
        var usual = RangesOf(names, parts[0].GetProperty("usual"));
        var ranges = ListOf(parts, "ranges", pairs => RangesOf(names, pairs));
        var extremes = ListOf(parts, "extremes", pairs => RangesOf(names, pairs));
        var periods = new Queue<Period>(ListOf(parts, "periods", PeriodOf));
        var shown = CaptionsOf(parts);
        var changes = ListOf(parts, "changes", ChangeOf);
        Period? period = null;
        var states = ListOf(parts, "states", static state => state.Deserialize(LiveJson.Default.LiveEarlierState));
        var labels = ListOf(parts, "labels", static label => label.Deserialize(LiveJson.Default.LiveLabel));
        var falseAlarms = ListOf(parts, "falseAlarms", static one => one.Deserialize(LiveJson.Default.LiveFalseAlarm));
        var classes = ListOf(parts, "classes", static name => name.GetString());
        var common = new LiveWindow(default, new Dictionary<string, double>(StringComparer.Ordinal), usual)
        {
            States = states,
            Labels = labels,
            FalseAlarms = falseAlarms,
            Classes = classes,
            Shown = shown,
            Changes = changes,
            Hours = WholeOf(parts[0], "hours"),
            Days = WholeOf(parts[0], "days"),
        };
        NoteCommon?.Invoke(common);
        foreach (var (index, row) in parts.SelectMany(static part => part.GetProperty("rows").EnumerateArray()).Index())
        {
            period = periods.TryPeek(out var next) && next.Row <= index ? periods.Dequeue() : period;
            var values = names.Index().ToDictionary(static name => name.Item, name => Number(row[name.Index + 1]), StringComparer.Ordinal);
            var end = DateTimeOffset.Parse(row[0].GetString()!, CultureInfo.InvariantCulture); // A row begins with its time.
            yield return common with
            {
                Time = end,
                Values = values,
                UsualThen = period?.Range is { } range ? ranges.ElementAtOrDefault(range) : null,
                Mode = period?.Mode,
                Extremes = extremes.ElementAtOrDefault(index),
            };
        }
    }

    /// <summary>The parts of the reply to the command <c>spectrum</c>, one for each axis.</summary>
    /// <exception cref="ChannelException">The agent refuses, or does not answer in time.</exception>
    public async IAsyncEnumerable<JsonElement> ReadSpectrumAsync([EnumeratorCancellation] CancellationToken cancellationToken)
    {
        foreach (var part in await GatherAsync($"spectrum {_mark}", cancellationToken).ConfigureAwait(false))
        {
            yield return part;
        }
    }

    // Each list is only in some of the parts.
    private static IReadOnlyList<T> ListOf<T>(IReadOnlyList<JsonElement> parts, string name, Func<JsonElement, T?> read)
        where T : class =>
        [.. parts.SelectMany(part => part.TryGetProperty(name, out var list) ? list.EnumerateArray().Select(read).OfType<T>() : [])];

    private static double Number(JsonElement value) => value.ValueKind == JsonValueKind.Number ? value.GetDouble() : double.NaN;

    private static Dictionary<string, (double Low, double High)> RangesOf(string[] names, JsonElement pairs) =>
        names
            .Zip(pairs.ValueKind == JsonValueKind.Array ? pairs.EnumerateArray() : Enumerable.Empty<JsonElement>())
            .Where(static range => range.Second.ValueKind == JsonValueKind.Array && range.Second.GetArrayLength() == 2)
            .ToDictionary(
                static range => range.First,
                static range => (Number(range.Second[0]), Number(range.Second[1])),
                StringComparer.Ordinal
            );

    private static Period? PeriodOf(JsonElement period) =>
        period.ValueKind == JsonValueKind.Array && period.GetArrayLength() >= 3 && WholeOf(period[0]) is { } row
            ? new(row, WholeOf(period[1]), TextOf(period[2]))
            : null;

    private static LiveStateChange? ChangeOf(JsonElement change) =>
        change.ValueKind == JsonValueKind.Array
        && change.GetArrayLength() >= 3
        && DateTimeOffset.TryParse(TextOf(change[0]), CultureInfo.InvariantCulture, out var time)
        && TextOf(change[1]) is { } state
            ? new(time, state, TextOf(change[2]))
            : null;

    private static Dictionary<string, LiveField> CaptionsOf(IReadOnlyList<JsonElement> parts)
    {
        var shown = new Dictionary<string, LiveField>(StringComparer.Ordinal);
        var lists = ListOf(parts, "shown", static one => one.ValueKind == JsonValueKind.Array ? one.EnumerateArray().ToList() : null);
        foreach (var list in lists)
        {
            if (list is [var key, var name, var unit, ..] && TextOf(key) is { } field)
            {
                shown[field] = new(TextOf(name), TextOf(unit))
                {
                    Values = list is [_, _, _, { ValueKind: JsonValueKind.Array } values, ..]
                        ? [.. values.EnumerateArray().Select(TextOf).OfType<string>()]
                        : null,
                };
            }
        }

        return shown;
    }

    private static string? TextOf(JsonElement value) => value.ValueKind == JsonValueKind.String ? value.GetString() : null;

    private static int? WholeOf(JsonElement part, string name) => part.TryGetProperty(name, out var value) ? WholeOf(value) : null;

    private static int? WholeOf(JsonElement value) =>
        value.ValueKind == JsonValueKind.Number && value.TryGetInt32(out var whole) ? whole : null;

    private async Task<IReadOnlyList<JsonElement>> GatherAsync(string command, CancellationToken cancellationToken)
    {
        await CallerThread.LeaveAsync();
        var parts = new SortedDictionary<int, JsonElement>();
        var isWhole = false;
        string? refusal = null;
        using var deadline = new Deadline(timeout, time, cancellationToken);
        try
        {
            // Subscribes before it sends the command.
            await TaskGroup.RunAsync(deadline.Token, ListenAsync, token => AskAsync(command, token)).ConfigureAwait(false);
        }
        catch (OperationCanceledException) when (deadline.IsOver)
        {
            // The code below reports the timeout.
        }

        if (isWhole)
        {
            return [.. parts.Values];
        }

        var why = refusal is not null
            ? $"agent '{device.Agent}' sends no history of '{device.Device}': {refusal}"
            : $"agent '{device.Agent}' did not answer within {timeout.TotalSeconds:0.#} s; does it run, "
                + $"and does it monitor '{device.Device}' of '{device.Dataset}'?";
        throw new ChannelException(why) { Fault = refusal == DeviceCommands.HistoryIsOff ? ChannelFault.Refused : ChannelFault.TimedOut };

        async Task ListenAsync(CancellationToken token)
        {
            await foreach (var message in live.WatchAsync(device.Agent, [LiveKind.History, LiveKind.Refusal], token).ConfigureAwait(false))
            {
                if (message.Topic.Kind == LiveKind.Refusal)
                {
                    // Other reasons for a refusal may be temporary, so the command is sent again.
                    refusal = RefusalOf(message) ?? refusal;
                    if (refusal == DeviceCommands.HistoryIsOff)
                    {
                        return;
                    }
                }
                else if (Read(message) is { } part)
                {
                    deadline.Restart(timeout);
                    parts[part.GetProperty("part").GetInt32()] = part;
                    isWhole = parts.Count == part.GetProperty("parts").GetInt32();
                    if (isWhole)
                    {
                        return;
                    }
                }
            }
        }
    }

    private string? RefusalOf(LiveMessage message) =>
        Posted<LiveRefusal>.Read(message.Payload, LiveJson.Default.LiveRefusal)?.Value is { Command: { } command } refusal
        && command.EndsWith(_mark, StringComparison.Ordinal)
            ? refusal.Why
            : null;

    private JsonElement? Read(LiveMessage message)
    {
        try
        {
            if (DeviceId.Of(message.Topic) == device)
            {
                using var json = JsonDocument.Parse(message.Payload);
                return
                    json.RootElement.ValueKind == JsonValueKind.Object
                    && json.RootElement.TryGetProperty("id", out var id)
                    && id.ValueEquals(_mark)
                    ? json.RootElement.Clone()
                    : null;
            }
        }
        catch (Exception error) when (error is JsonException or InvalidOperationException)
        {
            // The message is not from an agent.
        }

        return null;
    }

    private string CommandOf(TimeSpan span)
    {
        var until = Until?.UtcDateTime.ToString(UtcSeconds.Form, CultureInfo.InvariantCulture);
        var option =
            IsBrief ? "brief "
            : until is null ? string.Empty
            : $"until {until} ";
        option = IsHourly ? $"hourly {option}" : option;
        return string.Create(CultureInfo.InvariantCulture, $"history {Math.Ceiling(span.TotalSeconds):0}s {option}{_mark}");
    }

    // Repeats the command, because it is not retained and a busy broker may process it before the subscription. A command with the same id
    // gets the same answer.
    private async Task AskAsync(string text, CancellationToken cancellationToken)
    {
        var command = Encoding.UTF8.GetBytes(text);
        while (true)
        {
            await live.PostAsync(device.Topic(LiveKind.Command), command, cancellationToken).ConfigureAwait(false);
            await Task.Delay(s_askAgain, time, cancellationToken).ConfigureAwait(false);
        }
    }

    // From this row on, these usual ranges and this mode hold.
    private sealed record Period(int Row, int? Range, string? Mode);
}
