using FlameEdge.Data;
using FlameEdge.Hosting.Telemetry;
using FlameEdge.Models.Description;
using FlameEdge.Models.Loading;
using FlameEdge.Models.Telemetry;
using FlameEdge.State;
using FlameEdge.Telemetry;
using FlameEdge.Telemetry.Collecting;
using FlameEdge.Testing;
using FlameEdge.Topology;
using Microsoft.Extensions.Time.Testing;

namespace FlameEdge.Tests.Hosting;

/// <summary>Jobs learn the classes that were added to a dataset.</summary>
public sealed class AddedClassRowsTests
{
    private static readonly DatasetSpec s_saws = new() { Id = new("saws") };
    private readonly List<string> _log = [];

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData("", 1)]
    [InlineData(""","label":{"field":"state"}""", 0)]
    public void One_class_is_enough_without_a_label(string label, int datasets)
    {
        var json = $$"""[{"name":"saws","filter":"saws/+","fields":["x"],"window":{"samples":1},"classes":["ok"]{{label}}}]""";

        Assert.Equal(datasets, TelemetryReading.Read(System.Text.Encoding.UTF8.GetBytes(json)).Sources.Count);
    }

    [Fact]
    public async Task Two_gateways_that_added_classes_in_other_orders_give_their_rows_the_same_labels()
    {
        var first = new MemoryStateStore();
        var second = new MemoryStateStore();
        await TeachAsync(first, ("ok", 1), ("bearing", 4), ("belt", 9));
        await TeachAsync(second, ("ok", 1), ("belt", 9), ("bearing", 4));
        await using var one = await StartAsync(first);
        await using var other = await StartAsync(second);

        var common = DescriptionMerge.Of([new("one", await SurveyAsync(one)), new("other", await SurveyAsync(other))]).Description;

        Assert.Equal(["ok", "bearing", "belt"], common.Classes);
        Assert.Equal([(1f, 0), (4f, 1), (9f, 2)], await RowsAsync(one, common));
        Assert.Equal([(1f, 0), (4f, 1), (9f, 2)], await RowsAsync(other, common));
        Assert.Equal(["bearing", "belt", "ok"], (await other.StatusAsync(Token))[0].RowsByClass.Keys.Order(StringComparer.Ordinal));
    }

    [Fact]
    public async Task A_class_that_is_added_after_a_job_began_waits_for_the_next_run()
    {
        var state = new MemoryStateStore();
        await TeachAsync(state, ("ok", 1), ("bearing", 4));
        DataDescription agreed;
        await using (var before = await StartAsync(state))
        {
            agreed = DataDescription.Of([await SurveyAsync(before)]);
        }

        await TeachAsync(state, ("belt", 9));
        await using var collector = await StartAsync(state);

        Assert.Equal([(1f, 0), (4f, 1)], await RowsAsync(collector, agreed));
        Assert.Contains(_log, static line => line.Contains("'belt' was added after a job began", StringComparison.Ordinal));
    }

    private static TelemetrySettings Settings() =>
        new()
        {
            Name = "saws",
            Filter = "saws/+",
            Fields = ["x"],
            Window = new() { Samples = 1 },
            Features = ["mean"],
            Classes = ["ok"],
        };

    private static TelemetryDatasets DatasetsOf(TelemetryCollector collector) => new(collector, TimeSpan.Zero, new FileDatasets(new()));

    private static async Task<DataReport> SurveyAsync(TelemetryCollector collector) =>
        (await DatasetsOf(collector).SurveyAsync(s_saws, Token))!;

    private static async Task<IEnumerable<(float, int)>> RowsAsync(TelemetryCollector collector, DataDescription description)
    {
        var rows = (await DatasetsOf(collector).LoadAsync(s_saws, description, Token)).Rows;
        return rows.Features.ToArray().Zip(rows.Labels.ToArray()).Order();
    }

    private async Task TeachAsync(IStateStore state, params (string Class, float Value)[] answers)
    {
        await using var collector = await StartAsync(state);
        foreach (var (name, value) in answers)
        {
            var time = DateTimeOffset.UnixEpoch.AddHours(value);
            Assert.Null(await ((IFollowedDatasets)DatasetsOf(collector)).AddClassAsync(s_saws, name, Token));
            await new AnswerRows(state, "saws", RowForm.Of(Settings())).PutAsync(
                new("all", time, time, []) { Class = name },
                [new(time, [value], false)],
                Token
            );
        }
    }

    private async Task<TelemetryCollector> StartAsync(IStateStore state)
    {
        var collector = new TelemetryCollector(new TestFeed(), state, new FakeTimeProvider(), _log.Add);
        await collector.ApplyAsync([Settings()], Token);
        return collector;
    }
}
