using System.Text.Json;
using System.Text.Json.Serialization;
using FlameEdge.Control.Fleet;
using FlameEdge.State;

namespace FlameEdge.Hosting.Agents;

/// <summary>What an agent must not forget: its incarnation, and whom it obeys.</summary>
internal sealed class AgentMemory(IStateStore state)
{
    private const string Collection = "agent";
    private const string Key = "agent";

    public RememberedAgent Known { get; private set; } = new();

    /// <summary>Reads what is known; nothing known is no error.</summary>
    public async Task LoadAsync(CancellationToken cancellationToken) =>
        Known =
            await state.ReadAsync(Collection, Key, cancellationToken) is { } json
            && JsonSerializer.Deserialize(json, MemoryJson.Default.RememberedAgent) is { } known
                ? known with
                {
                    Epoch = known.Epoch is >= 0 and <= NoticeValues.Largest ? known.Epoch : 0,
                } // Version 6f28c15 took any number from a task.
                : new();

    /// <summary>Changes it durably.</summary>
    public async Task KeepAsync(RememberedAgent known, CancellationToken cancellationToken)
    {
        await state.CommitAsync(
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

/// <summary>An agent's memory.</summary>
internal sealed record RememberedAgent
{
    /// <summary>The agent's name; null where the first release stored this.</summary>
    public string? Agent { get; init; }

    /// <summary>The last run.</summary>
    public long Incarnation { get; init; }

    /// <summary>The highest epoch obeyed.</summary>
    public long Epoch { get; init; }

    /// <summary>Whose epoch it was.</summary>
    public string? Controller { get; init; }

    /// <summary>The highest revision of a task obeyed in that epoch, so that an older one sent again changes nothing.</summary>
    public long Revision { get; init; }

    /// <summary>SHA-256 of the last signed task. The same bytes count after the controller's certificate has expired, so that a restart stops no work while the controller is away.</summary>
    public string? SignedTask { get; init; }
}

/// <summary>How a worker ended here, so that the same work is not started twice.</summary>
internal sealed record EndedWork(int Attempt, Control.Fleet.WorkPhase Phase, string? Reason, int? Round);

/// <summary>JSON of what an agent remembers, generated ahead of time.</summary>
[JsonSourceGenerationOptions(
    GenerationMode = JsonSourceGenerationMode.Metadata,
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull
)]
[JsonSerializable(typeof(RememberedAgent))]
[JsonSerializable(typeof(EndedWork))]
internal sealed partial class MemoryJson : JsonSerializerContext;
