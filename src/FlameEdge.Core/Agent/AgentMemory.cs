using System.Text.Json;
using System.Text.Json.Serialization;
using FlameEdge.Control.Fleet;
using FlameEdge.State;

namespace FlameEdge.Agent;

/// <summary>Stores an agent's incarnation and the controller that it follows.</summary>
internal sealed class AgentMemory(IStateStore state)
{
    public const string Collection = "agent";

    private const string Key = "agent";

    public RememberedAgent Known { get; private set; } = new();

    /// <summary>Loads the stored values, or defaults if there are none.</summary>
    public async Task LoadAsync(CancellationToken cancellationToken) =>
        Known =
            await state.ReadAsync(Collection, Key, cancellationToken) is { } json
            && JsonSerializer.Deserialize(json, MemoryJson.Default.RememberedAgent) is { } known
                ? known with
                {
                    Epoch = known.Epoch is >= 0 and <= NoticeValues.Largest ? known.Epoch : 0,
                } // Version 6f28c15 stored any epoch from a task, so the range is checked.
                : new();

    /// <summary>Stores new values durably.</summary>
    public Task KeepAsync(RememberedAgent known, CancellationToken cancellationToken) => KeepAsync(known, state, cancellationToken);

    /// <summary>Stores new values through another view of the same state.</summary>
    public async Task KeepAsync(RememberedAgent known, IStateStore view, CancellationToken cancellationToken)
    {
        await view.CommitAsync(
            [
                new StateChange(
                    Collection,
                    Key,
                    JsonSerializer.SerializeToUtf8Bytes(known, MemoryJson.Default.RememberedAgent),
                    IsManifest: true
                ),
            ],
            cancellationToken
        );
        Known = known;
    }
}

/// <summary>The values that an agent keeps across restarts.</summary>
internal sealed record RememberedAgent
{
    /// <summary>The agent's name; null if the first release stored this record.</summary>
    public string? Agent { get; init; }

    /// <summary>The number of the last run.</summary>
    public long Incarnation { get; init; }

    /// <summary>The highest epoch that the agent has accepted.</summary>
    public long Epoch { get; init; }

    /// <summary>The controller of that epoch.</summary>
    public string? Controller { get; init; }

    /// <summary>The highest task revision accepted in that epoch, so that a repeated older task changes nothing.</summary>
    public long Revision { get; init; }

    /// <summary>
    /// SHA-256 of the last signed task. This task stays valid after the controller's certificate expires, so a restart stops no work while
    /// the controller is offline.
    /// </summary>
    public string? SignedTask { get; init; }
}

/// <summary>How a worker ended here, so that the same work is not started twice.</summary>
internal sealed record EndedWork(int Attempt, Control.Fleet.WorkPhase Phase, string? Reason, int? Round)
{
    /// <summary>True if the worker has completed a model that the controller should have.</summary>
    public bool HasModel { get; init; }
}

/// <summary>Source-generated JSON for an agent's stored values.</summary>
[JsonSourceGenerationOptions(
    GenerationMode = JsonSourceGenerationMode.Metadata,
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull
)]
[JsonSerializable(typeof(RememberedAgent))]
[JsonSerializable(typeof(EndedWork))]
[JsonSerializable(typeof(StartMark))]
[JsonSerializable(typeof(List<KeptJob>))]
internal sealed partial class MemoryJson : JsonSerializerContext;
