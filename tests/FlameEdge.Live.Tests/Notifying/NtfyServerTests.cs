using FlameEdge.Testing;

namespace FlameEdge.Tests.Live.Notifying;

/// <summary>What a real ntfy server on loopback makes of our messages, with the limits of ntfy.sh.</summary>
[Trait("group", "all")]
[Collection(VirtualClock.Alone)]
public sealed class NtfyServerTests
{
    [Fact]
    public async Task Ntfy_gets_titles_priorities_names_as_text_and_the_number_of_a_storm()
    {
        const string Name = "Kühl 🔧 =?UTF-8?B?YQ==?= *b* {{.c}}";
        await using var server = await NtfyServer.StartAsync();
        await using var bench = new NotifyBench { Format = "ntfy" };
        bench.Point("url", server.Topic);
        await bench.StartAsync("url");
        bench.Raise(Name);
        bench.End(Name);
        await bench.DrainAsync();

        // Without an address, the whole storm waits.
        await bench.StartAsync("missing");
        Enumerable.Range(0, 1000).ToList().ForEach(number => bench.Raise($"{number}".PadRight(200, '€')));
        await bench.StartAsync("url");
        await bench.DrainAsync();

        var messages = await server.MessagesAsync();
        Assert.Equal(
            [$"4 Alarm: {Name}", $"2 Ended: {Name}", "4 Summary: gw-1"],
            messages.Select(static one => $"{one["priority"]} {one["title"]}")
        );
        Assert.Equal($"{Name}: is offline\nAgent gw-1.", $"{messages[0]["message"]}");
        Assert.StartsWith("gw-1: 1000 new alarms\n0€", $"{messages[2]["message"]}", StringComparison.Ordinal);
        Assert.All(messages, static one => Assert.Null(one["attachment"] ?? one["content_type"]));
    }
}
