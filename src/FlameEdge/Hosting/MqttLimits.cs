using System.Globalization;
using Microsoft.Extensions.Configuration;

namespace FlameEdge.Hosting;

/// <summary>Finds the times and counts of a host's MQTT settings with which no connection could work. Their defaults apply.</summary>
internal static class MqttLimits
{
    // Timers accept 49 days, and some of these times are multiplied by ten.
    private static readonly TimeSpan s_longest = TimeSpan.FromDays(4);

    private static readonly string[] s_times =
    [
        "CredentialsCheck",
        "ConnectTimeout",
        "StartTimeout",
        "ReconnectAfter",
        "ReconnectAtMost",
        "Transfer:RepeatAfter",
        "Transfer:RepeatAtMost",
        "Transfer:StallAfter",
        "Transfer:ReceiptTimeout",
        "Transfer:HoldTimeout",
        "Transfer:AssemblyTimeout",
        "Direct:ConnectTimeout",
        "Direct:HandshakeTimeout",
        "Direct:HeartbeatEvery",
        "Direct:SilentAfter",
        "Direct:RetryAfter",
        "Direct:RetryAtMost",
    ];

    private static readonly string[] s_graces = ["Presence:LostGrace", "Presence:ReturnGrace"];

    private static readonly string[] s_counts =
    [
        "Transfer:ChunkBytes",
        "Transfer:WindowBytes",
        "Transfer:MaximumAssemblies",
        "Transfer:MaximumAssemblyBytes",
        "Transfer:MailboxCapacity",
        "Transfer:MaximumTries",
        "Transfer:BulkConcurrency",
        "Direct:MaximumHandshakes",
        "Direct:QueueBytes",
        "Direct:TotalQueueBytes",
    ];

    /// <summary>The full keys of the unusable values in a section with MQTT options, each with what is wanted.</summary>
    public static IEnumerable<(string Key, string Value, string Wanted)> Unusable(IConfigurationSection mqtt)
    {
        const string Time = "a time of at most 4 days, such as 00:00:05 for five seconds";
        return
        [
            .. Find(mqtt, s_times, Time, static text => IsUnusableTime(text, TimeSpan.FromMilliseconds(1))),
            .. Find(mqtt, s_graces, Time, static text => IsUnusableTime(text, TimeSpan.Zero)),
            .. Find(mqtt, s_counts, "at least 1", static text =>
                long.TryParse(text, CultureInfo.InvariantCulture, out var count) && count < 1
            ),
        ];
    }

    /// <summary>One sentence for each unusable value below the section <c>FlameEdge</c>.</summary>
    public static IEnumerable<string> Warnings(IConfigurationSection root) =>
        Unusable(root.GetSection("Mqtt"))
            .Concat(Unusable(root.GetSection("Client:Mqtt")))
            .Select(static one => $"{one.Key} has no effect, because '{one.Value}' cannot work. Write {one.Wanted}.");

    private static IEnumerable<(string, string, string)> Find(
        IConfigurationSection mqtt,
        string[] keys,
        string wanted,
        Func<string, bool> isUnusable
    ) => from key in keys let text = mqtt[key] where text is not null && isUnusable(text) select ($"{mqtt.Path}:{key}", text, wanted);

    // .NET reads a plain number as days. The binder reports a text that is no time at all.
    private static bool IsUnusableTime(string text, TimeSpan least) =>
        TimeSpan.TryParse(text, CultureInfo.InvariantCulture, out var time)
        && (time < least || time > s_longest || (time > TimeSpan.Zero && !text.Contains(':', StringComparison.Ordinal)));
}
