using System.Collections.Concurrent;
using System.Text;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using FlameEdge.Cli.Tests.Maps;
using FlameEdge.Models;
using FlameEdge.Mqtt;
using FlameEdge.Testing;
using FlameEdge.Waiting;

namespace FlameEdge.Cli.Tests.Floor;

/// <summary>Real agents run each built-in kind of job on data with a few marked rows, and a client reads all that the broker gets.</summary>
[Trait("group", "broker")]
public sealed partial class PlantedRowsTests(TestFleet fleet) : IClassFixture<TestFleet>
{
    private const string Completed = "\"state\":\"completed\"";
    private const string Table = "'path':'rows.csv','features':['x','spare',{'category':'maker'}]";
    private const string WithoutX = "'path':'rows.csv','features':['spare',{'category':'maker'},'wear']";
    private const string Trees = "'model':{'kind':'trees','trees':1,'depth':2},'rounds':{}";
    private const string FarRows = "trees that learn from the marked rows";
    private const string Solved = "'model':{'kind':'onnx','path':'tiny.onnx','lastLayer':'solved'},'rounds':{}";

    // The other values of 'x' have a mean of 14. So one of 17 or more shows that the marked value is in a sum.
    private const string LargeMean = @"""column"":""x(?: mean)?""[^{}]*""mean"":\[(?:1[7-9]|[2-9]\d|\d{3})";

    // For each kind: the keys of its datasets, the other keys of the job, and a text that shows its end.
    private static readonly Dictionary<string, (string Dataset, string Job, string End)> s_kinds = new(StringComparer.Ordinal)
    {
        ["classes"] = ($"{Table},'label':'state'", "", Completed),
        ["numbered classes"] = ($"{Table},'label':'code'", "'model':{'kind':'mlp','hidden':[4]}", Completed),
        ["bands"] = ($"{WithoutX},'label':{{'column':'x','bands':[15,100]}}", "", Completed),
        ["several classes"] = ($"{Table},'label':['leak','wear']", "'predict':'classes'", Completed),
        ["trees"] = ($"{Table},'label':'state'", Trees, Completed),
        [FarRows] = ("'path':'rows.csv','features':['x','y'],'label':'wear'", Trees, Completed),
        ["numbers"] = ($"{WithoutX},'label':'y'", "'predict':'number'", Completed),
        ["forecast"] = ($"{WithoutX},'label':'y','ahead':'1h','time':'at'", "'predict':'number'", Completed),
        ["windows"] = ("'path':'rows.csv','features':['x'],'label':'state','window':{'samples':2}", "", Completed),
        ["autoencoder"] = (WithoutX, "'predict':'input','model':{'kind':'mlp','hidden':[2]}", Completed),
        ["pictures"] = ("'path':'pictures','format':'images','features':'texture'", "", Completed),
        ["solved layer"] = ("'path':'pictures','format':'images','standardize':'none'", Solved, Completed),
        ["sound"] = ("'path':'sound','format':'wav','window':{'samples':64}", "", Completed),
        ["ring"] = (
            $"{Table},'label':'state'",
            "'topology':{'roles':[{'name':'trainer','isDataConsumer':true}],'channels':[{'name':'ring','pair':['trainer','trainer']}]}",
            Completed
        ),
        ["canoe"] = (
            $"{Table},'label':'state'",
            $"'topology':{{'roles':[{{'name':'site','isDataConsumer':true}}],{CanoeJobs.Serverless}}},"
                + "'model':{'kind':'mlp','hidden':[8,4]},'training':{'batchSize':16},'rounds':{}",
            Completed
        ),
        ["privacy"] = (
            "'path':'rows.csv','label':{'column':'x','bands':[15,100]},'standardize':'none','ignore':['spare','code','leak','wear']",
            "'model':{'kind':'softmax','input':[1],'classes':3},'privacy':{'kind':'client','clip':1,'noise':5,'epsilon':8,'delta':1e-5}",
            Completed
        ),
        ["a class for each row"] = ($"{Table},'label':'customer'", "", "too few of each class"),
        ["only the marked rows"] = (
            $"{Table},'label':'state','rows':{{'where':{{'leak':'1'}}}}",
            "",
            "sends nothing that rests on fewer than 5 rows"
        ),
        ["good parts"] = (
            "'path':'pictures/ok','format':'images','standardize':'none','rows':{'count':4}",
            $"'predict':'input',{Solved}",
            "has 4 rows"
        ),
        ["a round of one row"] = ($"{Table},'label':'state'", "'training':{'steps':1,'batchSize':1}", "Raise one of the two"),
    };

    private static int s_jobs;

    private readonly ConcurrentQueue<byte[]> _packets = [];

    public static TheoryData<string> Kinds => [.. s_kinds.Keys.Where(static kind => kind != FarRows)];

    [Theory]
    [MemberData(nameof(Kinds))]
    public async Task No_message_has_a_name_or_value_of_fewer_than_five_rows(string kind)
    {
        var random = new PortableRandom(Seeds.Derive(1, kind, 0));
        var data = new PlantedData(1 + random.Below(4), random.NextBits());

        Assert.DoesNotContain(await MessagesAsync(kind, "edge-1", data, $"{20 * (1 + random.Below(3))}%"), Marked().IsMatch);
    }

    // The marked rows are alone in the highest range of 'x'. The floor of one row shows that the test finds them.
    [Theory]
    [InlineData(1, 5, 5, 80)]
    [InlineData(4, 5, 5, 80)]
    [InlineData(1, 1, 1, 1)]
    public async Task No_sum_of_trees_rests_on_fewer_rows_than_the_floor(int marked, int floor, int least, int most)
    {
        var name = $"trees-{marked}-{floor}";
        var policy = fleet.PathOf($"{name}.json");
        await File.WriteAllTextAsync(policy, $$"""{ "leastRows": {{floor}} }""", TestContext.Current.CancellationToken);

        // Updates within one agent do not pass the broker.
        await using var first = await fleet.JoinAsync($"{name}-a", "--set", $"policy={policy}");
        await using var second = await fleet.JoinAsync($"{name}-b", "--set", $"policy={policy}");
        await MessagesAsync(FarRows, $"{name}-a {name}-b", new(marked, Seeds.Derive(1, FarRows, marked)), "0%");

        Assert.InRange(_packets.SelectMany(SentRanges.RowsIn).Min(), least, most);
    }

    [Fact]
    public async Task The_job_reports_how_many_rows_it_has_left_out_and_where()
    {
        var messages = await MessagesAsync("classes", "edge-1", new(3, 1), "20%");

        Assert.Contains(messages, static text => text.Contains("b on edge-1: 3 rows withheld", StringComparison.Ordinal));
        Assert.Matches(@"small classes \(3 of \S+a\S+, 3 of \S+b\S+\)", messages.First(static text => text.Contains(Completed)));
    }

    [Fact]
    public async Task A_job_with_privacy_publishes_nothing_about_its_rows()
    {
        var messages = await MessagesAsync("privacy", "edge-1", new(3, 1), "0%");

        Assert.All(["\"event\":\"data\"", " rows; ", "withheld"], told =>
            Assert.DoesNotContain(messages, text => text.Contains(told, StringComparison.Ordinal))
        );
    }

    // It also shows that the search above finds the marks.
    [Fact]
    public async Task The_owners_policy_can_lower_the_floor()
    {
        await File.WriteAllTextAsync(fleet.PathOf("policy.json"), """{ "leastRows": 2 }""", TestContext.Current.CancellationToken);
        await using var agent = await fleet.JoinAsync("open", "--set", $"policy={fleet.PathOf("policy.json")}");

        var messages = await MessagesAsync("classes", "open", new(2, 1), "0%");

        Assert.Superset(
            new HashSet<string> { PlantedData.Name, PlantedData.Value },
            messages.SelectMany(static text => Marked().Matches(text)).Select(static match => match.Value).ToHashSet()
        );
        Assert.Matches(LargeMean, string.Concat(messages));
    }

    [GeneratedRegex(
        $"""{PlantedData.Name}|{PlantedData.Value}|{PlantedData.NearValue}|[" ']{PlantedData.Number}[" ']|{LargeMean}""",
        RegexOptions.None,
        60_000
    )]
    private static partial Regex Marked();

    private static JsonObject Parse(string members) => JsonNode.Parse($"{{{members.Replace('\'', '"')}}}")!.AsObject();

    private static JsonObject With(string members, string changes)
    {
        var all = Parse(members);
        foreach (var (key, value) in Parse(changes))
        {
            all[key] = value?.DeepClone();
        }

        return all;
    }

    private static string JobOf(string name, string kind, string agents, string holdOut)
    {
        var job = With(
            $"'job':'{name}','model':{{'kind':'softmax'}},'rounds':{{'count':2}},"
                + "'topology':{'roles':[{'name':'trainer','isDataConsumer':true},{'name':'aggregator'}],"
                + "'channels':[{'name':'param','pair':['trainer','aggregator']}]}",
            s_kinds[kind].Job
        );
        job["datasets"] = new JsonArray(DatasetOf("a", agents.Split(' ')[0]), DatasetOf("b", agents.Split(' ')[^1]));
        return job.ToJsonString();

        JsonObject DatasetOf(string dataset, string agent) =>
            With($"'name':'{dataset}','agents':'{agent}','standardize':'pooled','holdOut':'{holdOut}'", s_kinds[kind].Dataset);
    }

    private async Task<string[]> MessagesAsync(string kind, string agent, PlantedData data, string holdOut)
    {
        var name = $"planted-{Interlocked.Increment(ref s_jobs):000}";
        Array.ForEach(Directory.GetDirectories(fleet.PathOf("data")), static folder => Directory.Delete(folder, recursive: true));
        data.WriteTo(fleet.PathOf("data"));
        await File.WriteAllBytesAsync(fleet.PathOf("tiny.onnx"), TinyNetwork.Content(), TestContext.Current.CancellationToken);
        await File.WriteAllTextAsync(fleet.PathOf("job.json"), JobOf(name, kind, agent, holdOut), TestContext.Current.CancellationToken);

        ConcurrentQueue<string> messages = [];
        await using var reader = await MqttSession.ConnectAsync(new MqttOptions { Broker = new(fleet.Url), Prefix = "outside" }, new(name));
        using var stop = new CancellationTokenSource();
        var reading = ReadAsync(reader, messages, stop.Token);
        await Eventually.HoldsAsync(() => !messages.IsEmpty);
        await fleet.RunAsync("job", "submit", fleet.PathOf("job.json"));
        await Eventually.HoldsAsync(() => messages.Any(text => IsOfJob(text, s_kinds[kind].End)), () => fleet.Output, $"the end of {name}");
        await stop.CancelAsync();
        await reading.IgnoreCancellationAsync();

        // Its retained messages must not count for the next job.
        await fleet.RunAsync("job", "delete", name);
        return [.. messages.Where(text => !text.Contains("planted-", StringComparison.Ordinal) || IsOfJob(text, ""))];

        bool IsOfJob(string text, string part) =>
            text.Contains(name, StringComparison.Ordinal) && text.Contains(part, StringComparison.Ordinal);
    }

    private async Task ReadAsync(MqttSession reader, ConcurrentQueue<string> messages, CancellationToken cancellationToken)
    {
        await foreach (var message in reader.Own.WatchAsync(["flameedge/#"], cancellationToken))
        {
            _packets.Enqueue(message.Payload.ToArray());
            messages.Enqueue($"{message.Topic} {Encoding.UTF8.GetString(message.Payload.Span)}");
        }
    }
}
