using System.Diagnostics.CodeAnalysis;
using FlameEdge.FromCode;

namespace FlameEdge;

/// <summary>
/// The current version of a fleet's job, which <see cref="FlameEdgeBuilder.AddModel"/> keeps up to date. It is thread-safe, and no
/// prediction fails or waits because the version changes.
/// </summary>
public sealed class CurrentModel
{
    private readonly Func<string> _whyNone;
    private readonly TaskCompletionSource _first = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private volatile FlameEdgeModel? _model;
    private volatile bool _isClosed;

    /// <param name="job">Name of the job.</param>
    /// <param name="whyNone">Says why there is no version.</param>
    internal CurrentModel(string job, Func<string> whyNone)
    {
        Job = job;
        _whyNone = whyNone;
    }

    /// <summary>
    /// Raised on a background thread after each change of <see cref="Version"/>, in order. The next change waits for the handlers, and
    /// their exceptions are logged. The stored copy is in use before any handler is added, and raises no event.
    /// </summary>
    public event EventHandler<ModelChangedEventArgs>? Changed;

    /// <summary>Name of the job.</summary>
    public string Job { get; }

    /// <summary>The name of the version in use, such as <c>presses@3fa1c0de</c>; null while there is none.</summary>
    public string? Version => _model?.Version;

    /// <summary>The columns that the version in use takes; empty while there is none.</summary>
    public IReadOnlyList<string> Features => _model?.Features ?? [];

    /// <summary>The classes of the version in use; empty while there is none. A prediction has those of its own version.</summary>
    public IReadOnlyList<string> Classes => _model?.Classes ?? [];

    /// <summary>Waits until the job has had a version, and returns at once if it has had one.</summary>
    /// <exception cref="ObjectDisposedException">The host was disposed before that.</exception>
    public async Task WaitAsync(CancellationToken cancellationToken = default)
    {
        await _first.Task.WaitAsync(cancellationToken).ConfigureAwait(false);
        ObjectDisposedException.ThrowIf(_isClosed, this);
    }

    /// <summary>Predicts a row with the version in use, which <see cref="Prediction.Version"/> names.</summary>
    /// <inheritdoc cref="FlameEdgeModel.Predict(IReadOnlyDictionary{string, object})"/>
    /// <exception cref="InvalidOperationException">There is no version. The message says why.</exception>
    public Prediction Predict(IReadOnlyDictionary<string, object?> row)
    {
        while (true)
        {
            var model = InUse();
            try
            {
                return model.Predict(row);
            }
            catch (ObjectDisposedException) when (model != _model)
            {
                // Another version has just taken its place.
            }
        }
    }

    /// <summary>Predicts a row of your own type with the version in use, which <see cref="Prediction.Version"/> names.</summary>
    /// <inheritdoc cref="FlameEdgeModel.Predict{TRow}(TRow)"/>
    /// <exception cref="InvalidOperationException">There is no version. The message says why.</exception>
    public Prediction Predict<[DynamicallyAccessedMembers(RecordRows.Members)] TRow>(TRow row) => Predict(RecordRows.Of(row));

    /// <summary>Predicts a picture, a raw window or an array with the version in use.</summary>
    /// <inheritdoc cref="FlameEdgeModel.PredictSample"/>
    /// <exception cref="InvalidOperationException">There is no version. The message says why.</exception>
    public Prediction PredictSample(ReadOnlySpan<float> sample)
    {
        while (true)
        {
            var model = InUse();
            try
            {
                return model.PredictSample(sample);
            }
            catch (ObjectDisposedException) when (model != _model)
            {
                // Another version has just taken its place.
            }
        }
    }

    /// <summary>Puts a version in use, or none, and disposes the former one. One thread calls it.</summary>
    /// <param name="failed">Receives the exception of each handler that fails.</param>
    internal void Use(FlameEdgeModel? model, Action<Exception> failed)
    {
        var former = Interlocked.Exchange(ref _model, model);
        former?.Dispose();
        _first.TrySetResult();
        var change = new ModelChangedEventArgs(model?.Version, former?.Version);
        foreach (var handler in Delegate.EnumerateInvocationList(Changed))
        {
            try
            {
                handler(this, change);
            }
            catch (Exception error) when (error is not OutOfMemoryException)
            {
                failed(error);
            }
        }
    }

    /// <summary>Disposes the version in use.</summary>
    internal void Close()
    {
        _isClosed = true;
        Interlocked.Exchange(ref _model, null)?.Dispose();
        _first.TrySetResult();
    }

    private FlameEdgeModel InUse()
    {
        var model = _model;
        ObjectDisposedException.ThrowIf(_isClosed, this);
        return model ?? throw new InvalidOperationException($"There is no model of '{Job}' to predict with: {_whyNone()}");
    }
}
