using System.Text;
using System.Text.Json;
using FlameEdge.Mqtt;
using FlameEdge.Testing;
using FlameEdge.Testing.Channels;
using FlameEdge.View.Tests.Browsing;

namespace FlameEdge.View.Tests.FirstDay;

/// <summary>A person enters a bearing on the page of a real gateway, and sees which race is damaged.</summary>
[Trait("group", "all")]
public sealed class SpectrumTests(Chromium chromium) : IDisposable
{
    private const double RateHz = 6400;

    // Nine balls of 7.94 mm on a circle of 39.04 mm, at 1500 rpm.
    private const double StrikesHz = 3.585 * 25;

    private readonly GatewayFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Fact]
    public async Task The_geometry_and_a_fixed_speed_mark_the_lines_and_name_the_race()
    {
        await using var mosquitto = await Mosquitto.StartAsync();
        var broker = $"mqtt://127.0.0.1:{mosquitto.Port}";
        await using var sensor = new BackgroundLoop(token => SendAsync(new(broker), token));
        await using var gateway = _folder.Start("watch", "hall/#", "--broker", broker, "--name", "gw", "--port", "0", "--listen", "5s");
        await using var tab = await chromium.OpenAsync(new((await gateway.SaidAsync("Page: "))["Page: ".Length..]));
        await tab.GoToPartAsync("device=gw/pump/pump-1");
        await tab.UntilAsync("document.querySelector('.spectrum .finding')?.textContent.includes(\"the speed and the bearing's orders\")");

        await tab.PressAsync("Speed and bearing");
        foreach (var (name, text) in new[] { ("speed", "1500"), ("balls", "9"), ("ball", "7.94"), ("pitch", "39.04") })
        {
            await tab.ReadAsync($"document.querySelector('.bearing [name={name}]').value = '{text}'");
        }

        await tab.PressAsync("Set speed");
        await tab.UntilTextAsync(".bearing .report", "Sent: bearing speed 1500.");
        await tab.PressAsync("Compute orders");
        await tab.PressAsync("Set orders");
        await tab.UntilTextAsync(".bearing .report", "Sent: bearing orders 3.585 5.415.");

        await tab.UntilAsync("document.querySelector('.spectrum .finding').textContent.endsWith('the lines of the outer race.')");
        Assert.Equal("3", await tab.ReadAsync("document.querySelectorAll('.spectrum svg .outer').length"));
        Assert.Equal("outer race, 89.63 Hz", await tab.TextAsync(".spectrum [data-kind=outer]"));
    }

    private static async Task SendAsync(Uri broker, CancellationToken cancellationToken)
    {
        var options = new MqttOptions { Broker = broker, Prefix = "sensors-own" };
        await using var session = await MqttSession.ConnectAsync(options, new("sensors"), cancellationToken: cancellationToken);
        var random = new Random(1);

        // The tool measures the sensors' rates on the real clock.
        using var timer = new PeriodicTimer(TimeSpan.FromSeconds(1), TimeProvider.System);
        while (await timer.WaitForNextTickAsync(cancellationToken))
        {
            foreach (var pump in Enumerable.Range(1, 2))
            {
                var samples =
                    from at in Enumerable.Range(0, 2048)
                    let since = at / RateHz % (1 / StrikesHz)
                    select Math.Round(
                        (0.1 * (random.NextDouble() - 0.5)) + (Math.Exp(-700 * since) * Math.Sin(Math.Tau * 2000 * since)),
                        4
                    );
                var message = $$"""{"fs":{{RateHz}},"x":{{JsonSerializer.Serialize(samples.ToArray())}}}""";
                await session.PublishAsync($"hall/pump-{pump}/vib", Encoding.UTF8.GetBytes(message), retain: false, cancellationToken);
            }
        }
    }
}
