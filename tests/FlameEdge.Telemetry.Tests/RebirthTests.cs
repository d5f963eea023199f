using FlameEdge.Channels;
using FlameEdge.Telemetry.Payloads.Sparkplug;
using FlameEdge.Testing;
using FlameEdge.Tests.Telemetry.Readings;
using static FlameEdge.Tests.Telemetry.SparkplugBytes;

namespace FlameEdge.Tests.Telemetry;

/// <summary>When a Sparkplug node needs a new birth, and how often it is asked.</summary>
public sealed class RebirthTests : ICommandSender
{
    private readonly TestClock _clock = new();
    private readonly List<(int Minute, byte[] Payload)> _sent = [];

    [Theory]
    [InlineData(false, 48, "0 1 3 7 15 31 47")]
    [InlineData(true, 4, "0 1 2 3")]
    public async Task A_node_is_asked_once_a_minute_and_less_often_if_it_does_not_answer(bool answers, int minutes, string asked)
    {
        var requests = new RebirthRequests(this, _clock);
        while (_clock.Elapsed.TotalMinutes < minutes)
        {
            await requests.AskAsync([new("g", "DDATA", "n", "a"), new("g", "DDATA", "n", "b")], TestContext.Current.CancellationToken);
            requests.NoteMessage(answers ? "spBv1.0/g/NBIRTH/n" : "spBv1.0/g/NDATA/n");
            _clock.Advance(TimeSpan.FromSeconds(1));
        }

        byte[] command = [.. Number(1, 1_767_268_800_000), .. Metric(Name("Node Control/Rebirth"), DataType(11), Number(14, 1))];
        Assert.Equal(asked, string.Join(' ', _sent.Select(static one => one.Minute)));
        Assert.Equal(command, _sent[0].Payload);
    }

    [Fact]
    public async Task All_datasets_together_ask_ten_nodes_a_second()
    {
        var requests = new RebirthRequests(this, _clock);
        var nodes = Enumerable.Range(0, 15).Select(static node => new SparkplugTopic("g", "NDATA", $"{node}", null)).ToList();

        await requests.AskAsync(nodes, TestContext.Current.CancellationToken);
        await requests.AskAsync(nodes, TestContext.Current.CancellationToken);
        Assert.Equal(10, _sent.Count);
        _clock.Advance(TimeSpan.FromSeconds(1));
        await requests.AskAsync(nodes, TestContext.Current.CancellationToken);
        Assert.Equal(15, _sent.Count);
    }

    [Theory]
    [InlineData("#", new[] { 1, 3 }, true)]
    [InlineData("#", new[] { 1, 1, 2 }, false)]
    [InlineData("+/n", new[] { 2, 3, 4, 5, 6, 7, 8, 9, 10, 20 }, false)]
    [InlineData("+/n", new[] { 1, 2, 3, 4, 5, 6, 7, 8, 20 }, true)]
    public void A_gap_is_a_doubt_unless_a_duplicate_or_the_filter_explains_it(string filter, int[] sequences, bool isInDoubt)
    {
        var played = Played(filter);

        played.Intake.Take(Birth());
        Array.ForEach(sequences, sequence => played.Intake.Take(Data(sequence)));

        Assert.Equal(isInDoubt, played.Intake.Reader.Senders?.InNeed.Any());
    }

    [Fact]
    public void The_last_messages_of_a_search_raise_no_doubt()
    {
        var played = Played("#");

        var senders = Assert.IsType<SparkplugSenders>(played.Intake.Reader.Senders);
        foreach (var message in FoundMessages.For(senders, [Data(90), Birth(), Data(14)]).Append(Data(17)))
        {
            played.Intake.Take(message);
        }

        Assert.Equal([0f, 14f, 17f], played.Firsts);
        Assert.Empty(played.Log);
    }

    Task ICommandSender.SendAsync(string topic, ReadOnlyMemory<byte> payload, CancellationToken cancellationToken)
    {
        _sent.Add(((int)_clock.Elapsed.TotalMinutes, payload.ToArray()));
        return Task.CompletedTask;
    }

    private static PlayedIntake Played(string filter) =>
        new($"'format':'sparkplug','filter':'spBv1.0/g/{filter}','features':['mean'],'fields':['heat'],'window':{{'samples':1}}");

    private static TopicMessage Birth() =>
        new("spBv1.0/g/NBIRTH/n", (byte[])[.. Metric(Name("heat"), Alias(1), DoubleValue(0)), .. Number(3, 0)]);

    private static TopicMessage Data(int sequence) =>
        new("spBv1.0/g/NDATA/n", (byte[])[.. Metric(Alias(1), DoubleValue(sequence)), .. Number(3, (ulong)sequence)]);
}
