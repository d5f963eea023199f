using System.Buffers;
using System.Text.Json;
using FlameEdge.Parameters;
using FlameEdge.Waiting;

namespace FlameEdge.Models.Loops;

/// <summary>A loop in C#, which runs in this process.</summary>
internal sealed class DelegateLoop(LoopSite site, Func<TrainerSite, OwnTrainer> create) : ILoop
{
    private OwnTrainer? _trainer;
    private LoopOffer? _offer;
    private IReadOnlyList<ParameterEntry> _entries = [];
    private FrozenBase? _base;
    private bool _isFinished;

    public LoopOffer Offer => _offer ?? throw new InvalidOperationException("The loop has not started.");

    private OwnTrainer Trainer => _trainer ?? throw new InvalidOperationException("The loop has not started.");

    // Reading the user's data may take minutes, so it gets a thread of its own.
    public Task StartAsync(CancellationToken cancellationToken) => OwnThread.RunAsync(Start, cancellationToken);

    public Task SaveAsync(Stream target, CancellationToken cancellationToken)
    {
        Guard("its weights", () => WeightFiles.Save(Trainer.Weights, target), cancellationToken);
        return Task.CompletedTask;
    }

    public Task LoadAsync(OwnModel model, CancellationToken cancellationToken)
    {
        model.Base.Require(HashesOf(model.Base, cancellationToken), site);
        _entries = model.Layout.Entries;
        _base = model.Base;
        Guard("its weights", () => WeightFiles.Load(Trainer.Weights, model.File, model.Base.Others), cancellationToken);
        return Task.CompletedTask;
    }

    public LoopReport Train(TrainerRound round, ReadOnlyMemory<float> values, Memory<float> change)
    {
        Dictionary<string, double>? numbers = null;
        Guard("its weights", () => Write(values.Span), round.Cancellation);

        // A model of half precision rounds the values, which must not count as training.
        Guard("its weights", () => Read(change.Span), round.Cancellation);
        Guard(nameof(OwnTrainer.Train), () => numbers = Trainer.Train(round), round.Cancellation);
        round.Cancellation.ThrowIfCancellationRequested();
        Guard("its weights", () => SubtractFromWeights(change.Span), round.Cancellation);
        return new(numbers ?? [], round.WasProximalRead, round.Read)
        {
            ChangedFrozen = _base?.DifferentIn(HashesOf(_base, round.Cancellation)).FirstOrDefault(),
        };
    }

    public IReadOnlyDictionary<string, double> Evaluate(ReadOnlyMemory<float> values, CancellationToken cancellationToken)
    {
        Dictionary<string, double>? numbers = null;
        Guard("its weights", () => Write(values.Span), cancellationToken);
        Guard(nameof(OwnTrainer.Evaluate), () => numbers = Trainer.Evaluate?.Invoke(), cancellationToken);
        return numbers ?? [];
    }

    public Task FinishAsync(ReadOnlyMemory<float> result, CancellationToken cancellationToken)
    {
        _isFinished = true;
        if (!result.IsEmpty)
        {
            Guard("its weights", () => Write(result.Span), cancellationToken);
        }

        return Task.CompletedTask;
    }

    public ValueTask DisposeAsync()
    {
        if (!_isFinished && _entries.Count > 0)
        {
            site.LogEarlyEnd();
        }

        try
        {
            _trainer?.Close?.Invoke();
        }
        catch (Exception error) when (error is not OutOfMemoryException)
        {
            // The model is complete by now, or another error has ended the worker.
            site.Log($"the trainer '{site.Trainer}' failed in Close with {error.GetType().Name}: {error.Message}");
        }

        return ValueTask.CompletedTask;
    }

    private void Start()
    {
        var settings = JsonElement
            .Parse(site.Settings)
            .EnumerateObject()
            .ToDictionary(static setting => setting.Name, static setting => setting.Value, StringComparer.Ordinal);
        Guard(
            "its start",
            () =>
            {
                _trainer = create(new(site.Data) { Settings = settings });
                _offer = new(_trainer.Weights.Tensors, _trainer.Rows, _trainer.Evaluate is not null);
            },
            CancellationToken.None
        );
    }

    private Dictionary<string, string> HashesOf(FrozenBase frozen, CancellationToken cancellationToken)
    {
        Dictionary<string, string> hashes = [];
        Guard("its weights", () => hashes = frozen.HashesIn(Trainer.Weights), cancellationToken);
        return hashes;
    }

    private void Write(ReadOnlySpan<float> values)
    {
        foreach (var entry in _entries)
        {
            Trainer.Weights.Write(entry.Name, values.Slice(entry.Offset, entry.Length));
        }
    }

    private void Read(Span<float> values)
    {
        foreach (var entry in _entries)
        {
            Trainer.Weights.Read(entry.Name, values.Slice(entry.Offset, entry.Length));
        }
    }

    private void SubtractFromWeights(Span<float> values)
    {
        var room = ArrayPool<float>.Shared.Rent(_entries.Max(static entry => entry.Length));
        foreach (var entry in _entries)
        {
            var before = values.Slice(entry.Offset, entry.Length);
            var after = room.AsSpan(0, entry.Length);
            Trainer.Weights.Read(entry.Name, after);
            ParameterMath.Delta(before, after, before);
        }

        ArrayPool<float>.Shared.Return(room);
    }

    private void Guard(string place, Action userCode, CancellationToken cancellationToken)
    {
        try
        {
            userCode();
        }
        catch (Exception error) when (error is not OutOfMemoryException)
        {
            cancellationToken.ThrowIfCancellationRequested();
            throw site.Failed($"failed in {place} with {error.GetType().Name}", error.Message, error);
        }
    }
}
