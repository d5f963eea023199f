using System.Text;
using FlameEdge.Diagnostics;
using FlameEdge.Federated.Aggregation;
using FlameEdge.Federated.Selection;
using FlameEdge.Hosting;
using FlameEdge.JobFile;
using FlameEdge.JobFile.Reading;
using FlameEdge.Models;
using FlameEdge.Models.Loading;
using FlameEdge.Parameters.Codecs;
using FlameEdge.Rounds;
using FlameEdge.Tasklets;
using FlameEdge.Tests.Federated;
using FlameEdge.Topology;

namespace FlameEdge.Tests.JobFile;

/// <summary>Kinds that a program brings itself: each is one class and one line, and stands in a job file like a built-in one.</summary>
public class OwnKindsTests
{
    private const string Job = """
        { "job": "own", "backend": "memory", "model": { "kind": "softmax", "input": [2], "classes": 2 },
          "training": { "learningRate": 0.5 }, "rounds": { "count": 3, "quorum": 1 },
          "topology": { "roles": [ { "name": "trainer", "isDataConsumer": true }, { "name": "aggregator" } ],
                        "channels": [ { "name": "param", "pair": ["trainer", "aggregator"], "selector": { "kind": "in-turn", "count": 1 } } ] },
          "datasets": [ { "name": "a", "format": "ramp", "path": "ramp-4" }, { "name": "b",
            "format": "ramp", "path": "ramp-4" }, { "name": "c", "format": "ramp", "path": "ramp-4" } ],
          "optimizer": { "kind": "slow", "rate": 0.25 } }
        """;

    [Fact]
    [Trait("group", "all")]
    public async Task A_job_runs_with_a_selector_an_optimizer_and_a_format_of_the_programs_own()
    {
        var roles = Roles();
        var loader = new DatasetLoader();
        var (job, found) = Read(Job, roles.Kinds);
        Assert.Empty(found.All);
        // not null: nothing was found
        var run = new InMemoryJob(Expansion.Expand(job!)) { Roles = roles, Load = spec => loader.Load(spec) };

        var rounds = (await run.RunAsync()).Rounds;

        Assert.Equal(
            ["trainer_0", "trainer_1", "trainer_2"],
            rounds.Select(round => Assert.Single(round.Verdicts, verdict => verdict.Verdict == Verdict.Counted).Worker)
        );
        var quick = Expansion.Expand(Read(Job.Replace("0.25", "1", StringComparison.Ordinal), roles.Kinds).Job!); // As above.
        Assert.Equal(rounds[0].Norm * 4, (await new InMemoryJob(quick) { Roles = roles, Load = run.Load }.RunAsync()).Rounds[0].Norm, 1e-5);
    }

    [Theory]
    [InlineData("\"in-turn\", \"count\": 1", "\"in-turn\", \"count\": 0", "count is '0', but must be a whole number from 1 to 100")]
    [InlineData("\"in-turn\", \"count\": 1", "\"in-turn\"", "count is missing")]
    [InlineData("\"rate\": 0.25", "\"rat\": 0.25", "unknown key 'rat'; known are kind, rate (did you mean 'rate'?)")]
    [InlineData("\"rate\": 0.25", "\"rate\": 0", "optimizer: must be above 0")]
    [InlineData(
        "\"in-turn\"",
        "\"in-trun\"",
        "unknown selector 'in-trun'; use all, random, power-of-choice, oort, deadline, budget, poisson, in-turn (did you mean 'in-turn'?)"
    )]
    [InlineData("\"slow\"", "\"solw\"", "(did you mean 'slow'?)")]
    [InlineData("\"ramp\", \"path\": \"ramp-4\" }, {", "\"rmap\", \"path\": \"ramp-4\" }, {", "(did you mean 'ramp'?)")]
    public void A_wrong_word_or_setting_is_named(string text, string instead, string fault) =>
        Assert.Contains(Read(Job.Replace(text, instead, StringComparison.Ordinal), Roles().Kinds).Found.All, problem =>
            problem.Message.Contains(fault, StringComparison.Ordinal)
        );

    [Fact]
    public void Jobs_for_other_programs_are_read_but_not_run()
    {
        var (job, _) = Read(Job, new());
        Assert.Null(job);

        var elsewhere = Read(Job, new(), programs: null).Job!; // not null: somebody else may have the kinds
        Assert.Equal(["selector/in-turn", "optimizer/slow"], elsewhere.OwnKindsOf(elsewhere.Graph.Roles[1]).Select(kind => kind.Id));
        Assert.Equal(["format/ramp"], elsewhere.OwnKindsOf(elsewhere.Graph.Roles[0]).Select(kind => kind.Id));
        Assert.Throws<TopologyException>(() => elsewhere.OwnKindsOf(elsewhere.Graph.Roles[0]).First().Factory<Func<SourceSpec, Dataset>>());
    }

    [Theory]
    [InlineData("in-turn")]
    [InlineData("random")]
    [InlineData("In Turn")]
    public void A_name_that_is_taken_or_cannot_stand_in_a_job_is_refused(string name) =>
        Assert.Throws<ArgumentException>(() => Roles().AddSelector(name, static (_, _) => new AllSelector()));

    [Fact]
    public async Task Updates_travel_in_a_format_of_the_programs_own()
    {
        var roles = Roles().AddValueFormat(static () => new WholeNumbers(128));
        var loader = new DatasetLoader();
        var (job, found) = Read(
            Job.Replace("\"selector\"", "\"codec\": { \"up\": \"whole-numbers\" }, \"selector\"", StringComparison.Ordinal)
                .Replace("0.25", "1", StringComparison.Ordinal),
            roles.Kinds
        );
        Assert.Empty(found.All);

        // not null: nothing was found
        var rounds = (await new InMemoryJob(Expansion.Expand(job!)) { Roles = roles, Load = loader.Load }.RunAsync()).Rounds;

        var square = Math.Pow(rounds[0].Norm * WholeNumbers.Steps, 2);
        Assert.True(square >= 1, "nothing was learned");
        Assert.Equal(Math.Round(square), square, 1e-3); // The model starts at zero, and every change is a number of whole steps.
        // As above.
        Assert.All(job!.Graph.Roles, role => Assert.Contains("codec/whole-numbers", job.OwnKindsOf(role).Select(kind => kind.Id)));
        Assert.Throws<ArgumentException>(() => Roles().AddValueFormat(static () => new WholeNumbers(4)));
    }

    private static RoleCatalog Roles() =>
        StandardRoles
            .Catalog()
            .AddSelector("in-turn", static (settings, _) => new InTurn(settings.Whole("count", 1, 100)))
            .AddOptimizer("slow", static (settings, layout) => new FedAvg(layout, settings.Number("rate", 0, 1)))
            .AddDatasetFormat("ramp", static source =>
                Ramp(int.Parse(source.Paths[0].Split('-')[^1], System.Globalization.CultureInfo.InvariantCulture))
            );

    private static Dataset Ramp(int count) =>
        new(
            "ramp",
            [2],
            2,
            Enumerable.Range(0, count * 2).Select(value => (float)value).ToArray(),
            Enumerable.Range(0, count).Select(row => row % 2).ToArray()
        );

    private static (JobSpec? Job, SpecProblems Found) Read(string json, KindCatalog kinds) => Read(json, kinds, Programs.BuiltIn);

    private static (JobSpec? Job, SpecProblems Found) Read(string json, KindCatalog kinds, IReadOnlySet<string>? programs)
    {
        var found = new SpecProblems();
        return (
            JobReader.Read(JsonSpecReader.Read(Encoding.UTF8.GetBytes(json), "job.json", found)!, "/jobs", [], programs, kinds, found),
            found
        ); // not null: it is JSON
    }

    /// <summary>Rounds every value to a whole number of steps, in one byte.</summary>
    private sealed class WholeNumbers(byte id) : ValueFormat
    {
        public const int Steps = 64;

        public override string Name => "whole-numbers";

        public override byte Id => id;

        public override long BytesOf(int count) => count;

        public override void Write(ReadOnlySpan<float> values, Span<byte> bytes)
        {
            for (var i = 0; i < values.Length; i++)
            {
                bytes[i] = (byte)(sbyte)Math.Clamp(MathF.Round(values[i] * Steps), -127, 127);
            }
        }

        public override ReadOnlySpan<float> Read(ReadOnlySpan<byte> bytes, Span<float> buffer)
        {
            for (var i = 0; i < buffer.Length; i++)
            {
                buffer[i] = (sbyte)bytes[i] / (float)Steps;
            }

            return buffer;
        }
    }

    /// <summary>One after the other.</summary>
    private sealed class InTurn(int count) : ISelector
    {
        public IReadOnlyList<Candidate> Select(int round, IReadOnlyList<Candidate> candidates) =>
            [
                .. candidates
                    .OrderBy(candidate => candidate.Worker.Value, StringComparer.Ordinal)
                    .Skip((round - 1) * count % candidates.Count)
                    .Take(count),
            ];
    }
}
