using FlameEdge.Channels;
using FlameEdge.Telemetry;
using FlameEdge.Tests.Telemetry.Readings;
using static FlameEdge.Tests.Telemetry.SparkplugBytes;

namespace FlameEdge.Tests.Telemetry.Resuming;

/// <summary>Sparkplug's births after a restart, and births that the agent has missed.</summary>
public sealed class RestartedSparkplugTests
{
    private const string Keys = "'format':'sparkplug','filter':'spBv1.0/#','features':['mean'],";
    private const string Heat = Keys + "'fields':['heat'],'window':{'samples':1}";
    private const string Data = "DDATA/plc/vat";
    private static readonly byte[] s_minusTwo = Metric(Alias(11), IntValue(0xFFFE));
    private readonly PlayedIntake _played = new(Heat);

    public RestartedSparkplugTests()
    {
        Send("NBIRTH/plc", 254, Session(5));
        Send(
            "DBIRTH/plc/vat",
            255,
            Metric(Name("door"), Alias(10), DataType(11), Number(14, 0)),
            Metric(Name("heat"), Alias(11), DataType(2), IntValue(7)),
            Metric(Name("flow"), Alias(12), DataType(10), DoubleValue(1))
        );
    }

    [Fact]
    public async Task Aliases_and_types_outlive_restarts_months_and_other_windows()
    {
        await _played.RestartAsync(90 * 86_400);
        await _played.RestartAsync(1, Keys + "'fields':['heat'],'window':{'samples':2}");
        Send(Data, 0, s_minusTwo);
        Send(Data, 1, s_minusTwo);

        Assert.Equal([7f, -2f], _played.Firsts);
        Assert.Empty(_played.Log);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task After_missed_messages_or_a_kill_the_aliases_are_used_with_one_warning(bool isOrderly)
    {
        _played.Pass(60);
        await (isOrderly ? _played.StopAsync() : _played.SaveAsync());
        await _played.StartAsync();

        Send(Data, 40, s_minusTwo);
        Send(Data, 41, s_minusTwo);

        Assert.Equal([7f, -2f, -2f], _played.Firsts);
        Assert.Contains("may have missed messages of 'dairy/plc'", Assert.Single(_played.Log), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("value", true)]
    [InlineData("type", true)]
    [InlineData("alias", true)]
    [InlineData("name", true)]
    [InlineData("other name", true)]
    [InlineData("value", false)]
    public async Task Data_that_does_not_fit_the_birth_ends_its_aliases_until_the_next(string misfit, bool isRestarted)
    {
        await (isRestarted ? _played.RestartAsync(600) : Task.CompletedTask);
        var metric = misfit switch
        {
            "value" => Metric(Alias(11), DoubleValue(900)),
            "type" => Metric(Alias(11), DataType(7), IntValue(900)),
            "alias" => Metric(Alias(13), IntValue(900)),
            "name" => Metric(Name("flow"), Alias(11), IntValue(900)),
            _ => Metric(Name("heat"), Alias(12), Number(7, 1)),
        };

        // A new birth may end with the same number as the old one, so a restart is doubt enough.
        Send(Data, isRestarted ? 0UL : 9, metric);
        await _played.RestartAsync();
        Send(Data, 10, s_minusTwo);
        Assert.Equal("unknown alias 1", _played.Dropped);
        Send("DBIRTH/plc/vat", 11, Metric(Name("heat"), Alias(12), DataType(10), DoubleValue(8)));
        Send(Data, 12, Metric(Alias(12), DoubleValue(9)));

        Assert.Equal([7f, 8f, 9f], _played.Firsts);
        Assert.Contains("does not fit its last known birth", _played.Log[0], StringComparison.Ordinal);
    }

    [Fact]
    public void Without_a_missed_message_a_value_of_another_kind_is_read()
    {
        Send(Data, 0, Metric(Alias(11), DoubleValue(2.5)));

        Assert.Equal([7f, 2.5f], _played.Firsts);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task The_death_of_a_session_whose_birth_was_missed_takes_its_devices_offline(bool isRestarted)
    {
        await (isRestarted ? _played.RestartAsync(600) : Task.CompletedTask);
        Send(Data, 3, s_minusTwo);

        _played.Intake.Take(new TopicMessage("spBv1.0/dairy/NDEATH/plc", Session(6)));

        Assert.Equal(["dairy/plc/vat"], _played.Offline);
    }

    [Theory]
    [InlineData("'heat','flow'", "the alias of the added field 'flow' is unknown")]
    [InlineData("'flow'", "sends the alias 12")]
    public async Task An_added_field_asks_for_a_new_birth(string fields, string line)
    {
        await _played.RestartAsync(1, Keys + $"'fields':[{fields}],'window':{{'samples':1}}");

        Send(Data, 0, Metric(Alias(12), DoubleValue(3)));

        Assert.Contains(line, Assert.Single(_played.Log), StringComparison.Ordinal);
        Assert.Contains("Node Control/Rebirth", _played.Log[0], StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_class_that_was_sent_last_holds_after_a_restart()
    {
        await _played.RestartAsync(1, Heat + ",'classes':['fill','drain'],'label':{'field':'step'}");
        Send("DBIRTH/plc/vat", 0, Metric(Name("heat"), Alias(11), DataType(2)), Metric(Name("step"), Alias(12), Text(15, "drain")));

        await _played.RestartAsync();
        Send(Data, 1, s_minusTwo);

        Assert.Equal(1, Assert.Single(_played.Rows).Label);
    }

    [Fact]
    public async Task Damaged_births_are_reported_with_the_remedy()
    {
        await _played.StopAsync();
        await _played.State.CommitAsync([new(PacedDocument.Collection, "test.births", "[1"u8.ToArray())], CancellationToken.None);

        await _played.StartAsync();

        Assert.Contains("aliases cannot be read; send each node", Assert.Single(_played.Log), StringComparison.Ordinal);
    }

    [Fact]
    public void Commands_and_changes_of_other_metrics_are_no_loss()
    {
        for (var number = 0UL; number < 100; number++)
        {
            Send(Data, number, Metric(Alias(12), DoubleValue(number)));
            Send("DCMD/plc/vat", 0, s_minusTwo);
        }

        // The birth of the node is one of them.
        Assert.Equal(("other metrics 201", 0), (_played.Dropped, _played.Intake.Health.DroppedPercent));
        Assert.Empty(_played.Impairments);
        Assert.Equal(1 + 100, _played.Heard.Count);
    }

    private static byte[] Session(ulong number) => Metric(Name("bdSeq"), DataType(8), LongValue(number));

    private void Send(string topic, ulong sequence, params byte[][] metrics)
    {
        byte[] payload = [.. metrics.SelectMany(static metric => metric), .. Number(3, sequence)];
        _played.Rows.AddRange(_played.Intake.Take(new($"spBv1.0/dairy/{topic}", payload)));
    }
}
