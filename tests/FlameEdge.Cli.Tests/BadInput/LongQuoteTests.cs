namespace FlameEdge.Cli.Tests.BadInput;

/// <summary>A long text takes the place of each <c>@</c>.</summary>
[Trait("group", "broker")]
public sealed class LongQuoteTests : Tool
{
    private const string Rows = "heat,state\n1,cold\n90,hot\n";
    private const string Job = """
        job: oven
        topology:
          roles: [{ name: trainer, isDataConsumer: true }, { name: aggregator }]
          channels: [{ name: param, pair: [trainer, aggregator] }]
        datasets: [{ name: oven, path: rows.csv, label: state }]
        model: { kind: softmax }
        rounds: { count: 1 }
        """;

    [Theory]
    [InlineData("rounds:", "@:")]
    [InlineData("count: 1", "count: @")]
    [InlineData("count: 1", "count: 1, deadline: @")]
    [InlineData("count: 1", "count: !@ 1")]
    [InlineData("job: oven", "job: '@ @'")]
    [InlineData("kind: softmax", "kind: @")]
    [InlineData("[trainer, aggregator]", "[trainer, @]")]
    [InlineData("label: state", "label: @")]
    [InlineData("label: state", "label: state, features: [@]")]
    [InlineData("label: state", "label: state, standardize: @")]
    public async Task Of_a_job_a_message_quotes_60_characters_at_most(string sound, string wrong)
    {
        Write("rows.csv", Rows);

        IsShort(await Outcome.OfAsync("job", "validate", Write("job.yaml", Long(Job.Replace(sound, wrong, StringComparison.Ordinal)))));
    }

    [Theory]
    [InlineData("heat,@\n1,cold\n")]
    [InlineData("@,@,state\n1,2,cold\n")]
    [InlineData("@,state\n1,cold\n2,hot\n3,hot\nbroken,hot\n")]
    [InlineData("heat,state\n1,@\n2,@x\n3,hot\n")]
    [InlineData("heat,state\n1,@\n2,Q@\n3,q@\n")]
    [InlineData("@,state\nwarm,cold\ncool,hot\n")]
    [InlineData("heat,@,state\n1,a,cold\n2,b,hot\n")]
    public async Task Of_data_a_message_quotes_60_characters_at_most(string rows)
    {
        Write("rows.csv", Long(rows));

        IsShort(await Outcome.OfAsync("run", Write("job.yaml", Job), "--out", Path.Combine(Folder, "out")));
    }

    private static string Long(string text) => text.Replace("@", new string('q', 150), StringComparison.Ordinal);

    private static void IsShort(Outcome outcome)
    {
        Assert.Contains("qqqq", outcome.Output + outcome.Error, StringComparison.Ordinal);
        Assert.DoesNotContain(new string('q', 61), outcome.Output + outcome.Error, StringComparison.Ordinal);
    }
}
