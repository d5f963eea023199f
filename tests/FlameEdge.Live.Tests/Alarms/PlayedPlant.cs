using System.Text;
using FlameEdge.Live.Classifying;
using FlameEdge.Live.Notifying;
using FlameEdge.Live.Settings;
using FlameEdge.Models.Telemetry;
using FlameEdge.Tests.Live.Notifying;

namespace FlameEdge.Tests.Live.Alarms;

/// <summary>Makes agents from settings as people write them. JSON has single quotes.</summary>
internal static class PlayedPlant
{
    public static readonly TimeSpan Minute = TimeSpan.FromMinutes(1);
    public static readonly TimeSpan Hour = TimeSpan.FromHours(1);
    public static readonly TimeSpan Day = TimeSpan.FromDays(1);

    /// <summary>The keys of a dataset in which each message is a window.</summary>
    public static string Measuring(string fields) => $"'fields':[{fields}],'window':{{'samples':1}},'features':['mean']";

    public static TelemetryReading Datasets(string keys) =>
        TelemetryReading.Read(BytesOf($"[{{'name':'plant','filter':'plant/+','deviceLevel':1,{keys}}}]"));

    public static MonitorReading Monitors(string keys) => MonitorReading.Read(BytesOf($"[{{'dataset':'plant',{keys}}}]"));

    /// <summary>An agent whose clock starts on a Monday at midnight.</summary>
    public static PlayedAgent Of(string dataset, string monitor = "", Func<IWindowClassifier>? model = null) =>
        new(Assert.Single(Datasets(dataset).Sources), Assert.Single(Monitors(monitor).Monitors), model);

    /// <summary>Sends the members of a JSON object.</summary>
    public static void Say(this PlayedAgent agent, FormattableString members, string device = "a") =>
        agent.Send($"plant/{device}", BytesOf($"{{{FormattableString.Invariant(members)}}}"));

    /// <summary>Sends one message, and lets a second pass.</summary>
    public static Task SayAsync(this PlayedAgent agent, FormattableString members) =>
        agent.PlayAsync(Minute / 60, Minute / 60, () => agent.Say(members));

    /// <summary>The kinds of a device's causes, the most important first.</summary>
    public static string[] Kinds(this PlayedAgent agent, string level = "a") =>
        [.. agent.Alarm(level)?.Causes.Select(static cause => cause.Kind) ?? []];

    /// <summary>True on working days from 6 to 16 o'clock.</summary>
    public static bool IsShift(this PlayedAgent agent) => agent.Time.Elapsed is { Hours: >= 6 and < 16 } time && time.Days % 7 < 5;

    public static async Task RestartAsync(this PlayedAgent agent)
    {
        await agent.StopAsync();
        await agent.StartAsync();
    }

    /// <summary>Lets the agent report to a webhook without an address, whose messages stay stored.</summary>
    public static async Task<NotifyBench> NotifyAsync(this PlayedAgent agent)
    {
        var bench = new NotifyBench(agent.Time, agent.State);
        await bench.StartAsync("nowhere");
        agent.Notifier = bench.Notifier;
        await agent.RestartAsync();
        return bench;
    }

    /// <summary>The first line of each stored message, after its state.</summary>
    public static async Task<List<string>> LinesAsync(this NotifyBench bench) =>
        (await bench.StoredAsync()).ConvertAll(static message => $"{message.State} {NotificationText.HeadOf(message)}");

    private static byte[] BytesOf(string json) => Encoding.UTF8.GetBytes(json.Replace('\'', '"'));
}
