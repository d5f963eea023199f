using FlameEdge.Mqtt.Connecting;

namespace FlameEdge.Mqtt.Tests.Connecting;

/// <summary>When a connection is taken for dead.</summary>
public sealed class ConnectionWatchTests
{
    private readonly ConnectionWatch _watch = new(static () => { }, TimeProvider.System) { KeepAlive = TimeSpan.FromSeconds(10) };

    [Fact]
    public void A_silent_broker_is_asked_before_the_period_is_over_and_given_up_after_two()
    {
        var looks = Looks(until: fault => fault is not null);

        Assert.InRange(looks.FindIndex(look => look.MustAsk) + 1, 1, 10 / _watch.CheckInterval.TotalSeconds);
        Assert.Equal(20, looks.Count * _watch.CheckInterval.TotalSeconds);
        Assert.Equal("nothing came from the broker for 20 s", looks[^1].Fault);
    }

    [Fact]
    public void Any_bytes_of_the_broker_prove_that_it_is_there()
    {
        for (var look = 0; look < 1000; look++)
        {
            _watch.RecordReceived();
            Assert.Null(_watch.Check(out _));
        }
    }

    [Fact]
    public void Who_only_listens_still_gives_signs_of_life()
    {
        var asked = 0;
        for (var look = 0; look * _watch.CheckInterval < TimeSpan.FromMinutes(1); look++)
        {
            _watch.RecordReceived();
            _watch.Check(out var mustAsk);
            if (mustAsk)
            {
                asked++;
                _watch.Wrote(0);
            }
        }

        Assert.InRange(asked, 6, 7);
    }

    [Fact]
    public void A_packet_without_an_acknowledgement_ends_the_connection_a_minute_after_it_was_written()
    {
        _watch.Writes(7);
        for (var look = 0; look < 1000; look++)
        {
            _watch.RecordReceived();
            Assert.Null(_watch.Check(out _));
        }

        _watch.Wrote(7);
        var looks = 0;
        string? fault;
        do
        {
            _watch.RecordReceived();
            fault = _watch.Check(out _);
            looks++;
        } while (fault is null && looks < 1000);

        Assert.Equal("the broker has not acknowledged a packet for 60 s", fault);
        Assert.InRange(looks * _watch.CheckInterval.TotalSeconds, 60, 62);
    }

    [Fact]
    public void While_large_packets_arrive_an_acknowledgement_may_wait_behind_them_and_peers_are_told()
    {
        var signs = 0;
        _watch.Busy = () => signs++;
        _watch.Writes(7);
        _watch.Wrote(7);
        _watch.BeginsLarge();

        for (var look = 0; look * _watch.CheckInterval < TimeSpan.FromMinutes(3); look++)
        {
            _watch.RecordReceived();
            Assert.Null(_watch.Check(out _));
        }

        Assert.InRange(signs, 11, 12);
    }

    [Fact]
    public void An_acknowledgement_that_overtakes_the_end_of_the_write_counts()
    {
        _watch.Writes(7);
        _watch.Answered(7);
        _watch.Wrote(7);

        for (var look = 0; look < 1000; look++)
        {
            _watch.RecordReceived();
            Assert.Null(_watch.Check(out _));
        }
    }

    private List<(string? Fault, bool MustAsk)> Looks(Predicate<string?> until)
    {
        List<(string? Fault, bool MustAsk)> looks = [];
        do
        {
            looks.Add((_watch.Check(out var mustAsk), mustAsk));
        } while (!until(looks[^1].Fault) && looks.Count < 1000);

        return looks;
    }
}
