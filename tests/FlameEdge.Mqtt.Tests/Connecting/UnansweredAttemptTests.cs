using System.Net;
using System.Net.Sockets;
using FlameEdge.Mqtt.Connecting;
using FlameEdge.Testing;
using FlameEdge.Waiting;
using MQTTnet;

namespace FlameEdge.Mqtt.Tests.Connecting;

/// <summary>What changes after an attempt to connect that got no answer.</summary>
[Collection(VirtualClock.Alone)]
public sealed class UnansweredAttemptTests
{
    private static CancellationToken Token => TestContext.Current.CancellationToken;

    // The addresses are only chosen. Nothing connects to them.
    [Theory]
    [InlineData("::1 127.0.0.1 127.0.0.2", "broker 127.0.0.2 127.0.0.1 ::1 127.0.0.2 broker")]
    [InlineData("::1", "broker broker broker broker broker broker")]
    public async Task Each_address_of_a_host_gets_its_turn_until_an_attempt_fails_quickly(string known, string expected)
    {
        var addresses = new HostAddresses((_, _) => Task.FromResult(Array.ConvertAll(known.Split(' '), IPAddress.Parse)));
        List<string?> chosen = [];

        for (var attempt = 0; attempt < 6; attempt++)
        {
            var tcp = new MqttClientTcpOptions { RemoteEndpoint = new DnsEndPoint("broker", 8883) };
            await addresses.ChooseAsync(new() { ChannelOptions = tcp }, Token);
            chosen.Add(tcp.RemoteEndpoint is IPEndPoint { Port: 8883 } one ? $"{one.Address}" : (tcp.RemoteEndpoint as DnsEndPoint)?.Host);
            addresses.NoteFailure(isUnanswered: attempt < 4);
        }

        Assert.Equal(expected, string.Join(' ', chosen));
    }

    [Fact]
    [Trait("group", "broker")]
    public async Task The_timeout_grows_to_three_times_its_length_and_starts_again()
    {
        using var silent = new TcpListener(IPAddress.Loopback, 0);
        silent.Start();
        var clock = new TestClock();
        var options = new MqttOptions
        {
            Broker = new($"mqtt://127.0.0.1:{((IPEndPoint)silent.LocalEndpoint).Port}"),
            Protocol = "5",
            ConnectTimeout = TimeSpan.FromMinutes(77),
            StartTimeout = TimeSpan.FromDays(1),
        };
        using var stop = new CancellationTokenSource();
        var connecting = TopicListener.ConnectAsync(options, "reader", clock, stop.Token);

        foreach (var timeout in new[] { 77, 154, 231, 77 }.Select(static minutes => TimeSpan.FromMinutes(minutes)))
        {
            await clock.SkipPausesAsync(TimeSpan.FromMinutes(1), silent.Pending);
            using var attempt = await silent.AcceptTcpClientAsync(Token);
            Assert.True(clock.HasTimerOf(timeout), $"no timeout of {timeout}");
            clock.Advance(timeout);
        }

        await stop.CancelAsync();
        await connecting.IgnoreCancellationAsync();
    }
}
