using System.Text.Json;
using FlameEdge.Control.Fleet;
using FlameEdge.Control.Jobs;
using FlameEdge.Control.Jobs.Agents;
using FlameEdge.Control.Jobs.Life;
using FlameEdge.Control.Jobs.Placing;
using FlameEdge.Control.Jobs.Texts;
using FlameEdge.Topology;

namespace FlameEdge.Tests.Control.Jobs.Large;

/// <summary>Placement with its index and its heap against the plain rule, on random fleets.</summary>
public sealed class PlacementRuleTests
{
    private const int Fleets = 150;
    private const int Choices = 40;
    private const int Datasets = 6;
    private const int MostAgents = 12;

    [Fact]
    [Trait("group", "all")]
    public void Every_choice_and_every_reason_is_that_of_the_plain_rule()
    {
        var choices = Enumerable.Range(0, Fleets).SelectMany(Compare).ToList();

        Assert.InRange(choices.Count(choice => choice.Agent is not null), Fleets * Choices / 5, Fleets * Choices * 4 / 5);
        Assert.All(
            [
                "no agent is online",
                "is offline",
                "not on any online agent",
                "memory: needs",
                "memory: the model",
                "storage:",
                "workers:",
                "task:",
                "upgrade the agent",
                "robust rule",
                "refusal",
            ],
            word => Assert.Contains(choices, choice => choice.Why?.Contains(word, StringComparison.Ordinal) == true)
        );
    }

    private static List<PlacementChoice> Compare(int seed)
    {
        var random = new Random(seed);
        var fleet = FleetOf(random);
        var largestTask = random.Next(600, 1600);
        var plain = new PlainPlacement([.. fleet.Agents.Where(agent => agent.IsCandidate).Select(agent => agent.Birth!)], largestTask);
        var load = new FleetLoad(fleet, largestTask);
        JobSpec[] jobs = [JobOf("one", random), JobOf("other", random)];
        List<PlacementChoice> choices = [];
        for (var number = 0; number < Choices; number++)
        {
            var job = jobs[number / 15 % 2];
            var worker = WorkerOf(number, random);
            var choice = load.Choose(job.Name.Value, job, worker);
            Assert.Equal((seed, number, plain.Choose(job, worker)), (seed, number, choice));
            choices.Add(choice);
            worker.Agent = choice.Agent;
            if (choice.Agent is not { } agent)
            {
                continue;
            }

            var needs = new RoleNeeds(job, job.Graph.Roles.Single(role => role.Name == worker.Role));
            var isRepeat = plain.Placed.Exists(entry => entry.Job.Name == job.Name && entry.Worker.Agent == agent);
            load.Add(agent, job.Name.Value, worker.Id, needs);
            if (isRepeat && random.Next(8) == 0)
            {
                load.Remove(agent, job.Name.Value, worker.Id, needs);
            }
            else
            {
                plain.Placed.Add((job, worker));
            }
        }

        return choices;
    }

    private static FleetView FleetOf(Random random)
    {
        var fleet = new FleetView(TimeSpan.Zero);
        foreach (var name in Some(random, MostAgents, random.Next(1, 4), "gw"))
        {
            var birth = ScriptedFleet.Birth(name, [.. Some(random, Datasets, 4, "d")]);
            var agent = fleet.Of(name, TimeSpan.Zero)!;
            fleet.Describe(
                agent,
                birth with
                {
                    Hardware = birth.Hardware with
                    {
                        MemoryBytes = random.Next(1, 40) * 10_000_000L,
                        FreeStorageBytes = random.Next(1, 40) * 10_000_000L,
                    },
                    Limits = new() { Workers = random.Next(3) == 0 ? random.Next(4) : null },
                    Programs = [.. birth.Programs.Where(_ => random.Next(8) > 0)],
                    Protocol = random.Next(5) > 0 ? birth.Protocol : 0,
                    Kinds = random.Next(3) > 0 ? ["robust/my-rule"] : null,
                    Unlabelled = [.. Some(random, Datasets, 6, "d")],
                }
            );
            agent.LostSince = random.Next(5) == 0 ? TimeSpan.Zero : null;
            agent.IsDraining = random.Next(8) == 0;
        }

        return fleet;
    }

    private static JobSpec JobOf(string name, Random random)
    {
        string Needs() => $$"""{"memory":"{{random.Next(1, 80)}}MB","storage":"{{random.Next(1, 80)}}MB"}""";
        var datasets = string.Join(',', Enumerable.Range(0, Datasets).Select(number => $$"""{"name":"d-{{number}}"}"""));
        var text = $$"""
            {"job":"{{name}}","topology":{
              "roles":[{"name":"trainer","isDataConsumer":true,"needs":{{Needs()}} },
                {"name":"middle","needs":{{Needs()}} },{"name":"top","needs":{{Needs()}} }],
              "channels":[{"name":"leaves","pair":["trainer","middle"]},{"name":"trunk","pair":["middle","top"]}]},
            "datasets":[{{datasets}}],"model":{"kind":"softmax","input":[{{random.Next(1, 400_000)}}],"classes":10}
            {{(random.Next(4) == 0 ? ""","robust":{"kind":"my-rule"}""" : "")}} }
            """;
        var problems = new FlameEdge.Topology.SpecProblems();
        var job = JobText.Read(JsonElement.Parse(text), problems) ?? throw new InvalidOperationException(string.Join('\n', problems.All));
        return job with
        {
            Evaluation = random.Next(2) == 0 ? new DatasetId("d-0") : null,
            Fleet = job.Fleet with { Repeat = random.Next(3) == 0 ? TimeSpan.FromDays(1) : null },
            Datasets = job.Datasets.ToDictionary(dataset => dataset.Key, dataset => Varied(dataset.Value, random)),
        };
    }

    private static DatasetSpec Varied(DatasetSpec dataset, Random random) =>
        dataset with
        {
            Agent = random.Next(3) == 0 ? new AgentId($"gw-{random.Next(MostAgents)}") : null,
            NameOnDevice = random.Next(5) == 0 ? "rows" : null,
            Source = random.Next(2) == 0 ? new() { Format = "csv" } : null,
            IsLive = random.Next(3) == 0,
        };

    private static WorkerRecord WorkerOf(int number, Random random)
    {
        var role = random.GetItems(["trainer", "trainer", "middle", "middle", "top"], 1)[0];
        return new()
        {
            Id = $"{role}_{number * number}",
            Dataset = role == "trainer" ? $"d-{random.Next(Datasets)}" : null,
            Refused = Some(random, MostAgents, random.Next(2) == 0 ? 3 : 100, "gw")
                .ToDictionary(agent => agent, _ => $"refusal {random.Next(2)}", StringComparer.Ordinal),
        };
    }

    private static List<string> Some(Random random, int count, int oneIn, string prefix) =>
        [.. Enumerable.Range(0, count).Where(_ => random.Next(oneIn) == 0).Select(number => $"{prefix}-{number}")];
}
