using FlameEdge.Mqtt.Connecting;
using Microsoft.Extensions.Time.Testing;

namespace FlameEdge.Mqtt.Tests.Connecting;

/// <summary>How large a packet may be on a line.</summary>
public sealed class LineSpeedTests
{
    private readonly FakeTimeProvider _time = new();

    [Theory]
    [InlineData(100, 4096)]
    [InlineData(3_000, 8192)]
    [InlineData(12_000, 32 * 1024)]
    [InlineData(70_000, 256 * 1024)]
    [InlineData(100_000_000, 256 * 1024 * 1024)]
    public void A_packet_takes_at_most_4_s_of_a_line(int bytesPerSecond, int packetBytes)
    {
        var speed = new LineSpeed(_time);
        for (var packet = 0; packet < 20; packet++)
        {
            var bytes = Math.Min(speed.PacketBytes, 256 * 1024);
            speed.Sends();
            _time.Advance(TimeSpan.FromSeconds((double)bytes / bytesPerSecond));
            speed.Done(bytes);
        }

        Assert.Equal(packetBytes, speed.PacketBytes);
        Assert.True(speed.PacketBytes == 4096 || speed.PacketBytes <= 4 * bytesPerSecond);
    }

    [Fact]
    public void Packets_that_wait_for_each_other_are_measured_together()
    {
        var speed = new LineSpeed(_time);
        for (var packet = 0; packet < 8; packet++)
        {
            speed.Sends();
        }

        for (var packet = 0; packet < 8; packet++)
        {
            _time.Advance(TimeSpan.FromSeconds(1));
            speed.Done(12_000);
        }

        Assert.Equal(32 * 1024, speed.PacketBytes);
    }

    [Fact]
    public void Small_messages_on_a_line_with_a_long_way_say_nothing_of_its_speed()
    {
        var speed = new LineSpeed(_time);
        var first = speed.PacketBytes;
        for (var packet = 0; packet < 100; packet++)
        {
            speed.Sends();
            _time.Advance(TimeSpan.FromSeconds(0.6));
            speed.Done(200);
        }

        Assert.Equal(first, speed.PacketBytes);
    }
}
