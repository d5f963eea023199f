using FlameEdge.Diagnostics;

namespace FlameEdge.Mqtt.Tests;

public sealed class BrokerListTests
{
    [Theory]
    [InlineData("mqtt://a:1883", "mqtt://a:1883")]
    [InlineData("mqtt://a:1883,mqtt://b:1884", "mqtt://a:1883 mqtt://b:1884")]
    [InlineData("a, b:1884 ,[::1]", "mqtt://a mqtt://b:1884 mqtt://[::1]")]
    [InlineData("wss://a/mqtt,wss://b/mqtt,mqtts://c", "wss://a/mqtt wss://b/mqtt mqtts://c")]
    [InlineData("ws://a/hall,1", "ws://a/hall,1")]
    public void Commas_part_the_addresses_but_not_the_path_of_a_single_one(string text, string expected)
    {
        Assert.True(BrokerList.TryParse(text, out var list));
        Assert.True(BrokerList.TryParse(list.ToString(), out var again));

        Assert.Equal(expected.Split(' '), list.Addresses.Select(static address => address.OriginalString));
        Assert.Equal(list.Addresses, again.Addresses);
        Assert.Null(list.Fault);
    }

    [Theory]
    [InlineData(",")]
    [InlineData("a,")]
    [InlineData("a,,b")]
    [InlineData("a,http://b")]
    [InlineData("a,mqtt://user:secret@b")]
    public void One_wrong_address_spoils_the_list(string text) => Assert.False(BrokerList.TryParse(text, out _));

    [Fact]
    public void Any_text_is_refused_or_read_back_as_the_same_list()
    {
        string[] parts = ["mqtt://", "wss://", "a", "b.c", ":1883", ":99999", ",", ",", " ", "/p", "[::1]", "@", "?"];
        var random = new Random(37);
        var read = 0;
        for (var attempt = 0; attempt < 5000; attempt++)
        {
            var text = string.Concat(random.GetItems(parts, random.Next(1, 8)));
            if (BrokerList.TryParse(text, out var list))
            {
                read++;
                Assert.True(BrokerList.TryParse(list.ToString(), out var again), text);
                Assert.Equal(list.Addresses, again.Addresses);
            }
        }

        Assert.InRange(read, 100, 4000);
    }

    [Theory]
    [InlineData("mqtts://a", 1, "mixes addresses with and without TLS")]
    [InlineData("mqtt://a", BrokerList.MaxAddresses, "has 33 addresses: write at most 32")]
    public void A_list_that_cannot_work_is_refused_before_any_connection(string other, int count, string fault)
    {
        var options = new MqttOptions { OtherBrokers = [.. Enumerable.Repeat(new Uri(other), count)] };

        Assert.Contains(fault, Assert.Throws<ChannelException>(options.RequireUsable).Message, StringComparison.Ordinal);
    }

    [Fact]
    public void A_cluster_has_a_keep_alive_of_4_s_unless_one_is_set()
    {
        MqttOptions[] all =
        [
            new(),
            new() { IsCluster = true },
            new() { OtherBrokers = [new("mqtt://b")] },
            new() { KeepAlive = TimeSpan.Zero, IsCluster = true },
        ];

        Assert.Equal([10, 4, 4, 0], all.Select(static options => options.KeepAlive.TotalSeconds));
    }
}
