using System.Text.Json;
using FlameEdge.Control.Fleet;
using FlameEdge.Diagnostics;
using FlameEdge.Files;
using FlameEdge.State;
using FlameEdge.Topology;

namespace FlameEdge.Agent;

/// <summary>Refuses a worker that keeps killing its agent. No gate can interrupt a step that takes too much memory.</summary>
/// <param name="state">The state of the worker's job.</param>
/// <param name="boot">The gateway's present boot. A death with a reboot after it was a power cut.</param>
internal sealed class WorkerDeaths(IStateStore state, WorkerId worker, string boot)
{
    private const string Collection = "starts";
    private const string BootFile = "/proc/sys/kernel/random/boot_id";
    private const int MaxDeaths = 3;

    private StartMark _mark = new();

    public bool HasLearned => _mark.HasLearned;

    /// <summary>A name for this boot of the machine. Without Linux's, it is the minute in which the machine started.</summary>
    public static string ReadBoot()
    {
        try
        {
            return File.ReadAllText(BootFile).Trim();
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            return $"{(TimeProvider.System.GetUtcNow().ToUnixTimeMilliseconds() - Environment.TickCount64) / 60_000}";
        }
    }

    public async Task LoadAsync(CancellationToken cancellationToken)
    {
        _mark = MemoryJson.Default.StartMark.TryRead(await state.ReadAsync(Collection, worker.Value, cancellationToken)) ?? new();
        if (_mark.Boot is { } began)
        {
            await TryStoreAsync(_mark with { Boot = null, Deaths = began == boot ? _mark.Deaths + 1 : 0 });
        }
    }

    public WorkHeld? Refusal(WorkOrder order) =>
        DeathsIn(order) < MaxDeaths
            ? null
            : new(
                WorkPhase.Refused,
                "stop the job, and submit it with a lower training.batchSize or a smaller model: "
                    + $"the agent died {MaxDeaths} times before this worker's first round or batch, probably for lack of memory"
            );

    public Task BeginAsync(WorkOrder order) =>
        HasLearned ? Task.CompletedTask : TryStoreAsync(new(boot, DeathsIn(order), order.Submission));

    public Task NoteLearnedAsync() => TryStoreAsync(new(HasLearned: true));

    public Task EndAsync() => _mark.Boot is null ? Task.CompletedTask : TryStoreAsync(new());

    private int DeathsIn(WorkOrder order) => order.Submission > _mark.Submission ? 0 : _mark.Deaths;

    private async Task TryStoreAsync(StartMark mark)
    {
        _mark = mark;
        try
        {
            var json = JsonSerializer.SerializeToUtf8Bytes(mark, MemoryJson.Default.StartMark);
            await state.CommitAsync([new(Collection, worker.Value, json)], CancellationToken.None);
        }
        catch (StateException)
        {
            // The worker itself reports a full disk.
        }
    }
}
