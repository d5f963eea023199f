using System.Text.Json;
using System.Text.Json.Serialization;
using FlameEdge.Tasklets;

namespace FlameEdge.Federated.Coordination;

/// <summary>Publishes a coordinator's decisions and their reasons on the job's <c>event</c> topic.</summary>
internal static class CoordinationEvents
{
    private const int TrainersPerEvent = 100;

    /// <summary>
    /// Publishes one event for each aggregator, including those that are left out. Long lists of trainers are split into several events.
    /// </summary>
    public static void Publish(RoleContext context, CoordinatorState state, IReadOnlyDictionary<string, double> delays)
    {
        foreach (var (name, known) in state.Aggregators.OrderBy(entry => entry.Key, StringComparer.Ordinal))
        {
            var trainers = state.Assignment.GetValueOrDefault(name) ?? [];
            foreach (var page in trainers.Chunk(TrainersPerEvent).DefaultIfEmpty([]))
            {
                var assignment = new AssignmentEvent(
                    "assignment",
                    state.Round,
                    state.Plan,
                    name,
                    known.Why,
                    trainers.Count,
                    known.Pace is { } pace ? Math.Round(pace, 4) : null,
                    delays.TryGetValue(name, out var delay) ? Math.Round(delay, 4) : null,
                    known.Strikes > 0 ? known.From : null,
                    [.. page.Select(trainer => Of(trainer, state))]
                );
                context.Observer.Happened(
                    context.Worker.Id,
                    new JobEvent(JsonSerializer.SerializeToUtf8Bytes(assignment, CoordinationJson.Default.AssignmentEvent))
                );
            }

            if (known.Strikes > 0)
            {
                context.Observer.Say(context.Worker.Id, $"round {state.Round}: {name} {known.Why}");
            }
        }
    }

    private static AssignedTrainer Of(string trainer, CoordinatorState state) =>
        state.Trainers.GetValueOrDefault(trainer) is { } known
            ? new(trainer, Math.Round(known.Trained, 3), Math.Round(known.BytesPerSecond))
            : new(trainer, null, null);
}

/// <summary>An event that lists the trainers that a coordinator assigns to an aggregator.</summary>
/// <param name="Event">Always <c>assignment</c>.</param>
/// <param name="Round">Round for which the plan was made.</param>
/// <param name="Plan">Number of the plan.</param>
/// <param name="Aggregator">The aggregator.</param>
/// <param name="Why">The reason why the aggregator has these trainers, or none.</param>
/// <param name="Count">Number of its trainers.</param>
/// <param name="SecondsPerUpdate">Seconds that the aggregator needs for one update.</param>
/// <param name="DelaySeconds">Round-trip time of a message to the aggregator, in seconds.</param>
/// <param name="From">First round in which an aggregator that was left out may take part again.</param>
/// <param name="Trainers">The aggregator's trainers, at most 100 per message.</param>
internal sealed record AssignmentEvent(
    string Event,
    int Round,
    int Plan,
    string Aggregator,
    string Why,
    int Count,
    double? SecondsPerUpdate,
    double? DelaySeconds,
    int? From,
    IReadOnlyList<AssignedTrainer> Trainers
);

/// <summary>A trainer of an aggregator.</summary>
/// <param name="Trainer">Name of the trainer.</param>
/// <param name="TrainsSeconds">The trainer's training time per round, in seconds.</param>
/// <param name="BytesPerSecond">Transfer rate of the model and the update together, including waiting time.</param>
internal sealed record AssignedTrainer(string Trainer, double? TrainsSeconds, double? BytesPerSecond);

/// <summary>Source-generated JSON for a coordinator's events.</summary>
[JsonSourceGenerationOptions(
    GenerationMode = JsonSourceGenerationMode.Metadata,
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull
)]
[JsonSerializable(typeof(AssignmentEvent))]
internal sealed partial class CoordinationJson : JsonSerializerContext;
