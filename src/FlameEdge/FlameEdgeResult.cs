using FlameEdge.Diagnostics;
using FlameEdge.Models;
using FlameEdge.Rounds;

namespace FlameEdge;

/// <summary>The result of a job. Dispose it to free the model and to delete the run's folder if that is temporary.</summary>
public sealed class FlameEdgeResult : IDisposable
{
    private readonly Lock _gate = new();
    private readonly bool _isTemporary;
    private readonly JobResult? _record;
    private readonly string? _note;
    private readonly IReadOnlyList<IEngine> _engines;
    private readonly string _modelFile;
    private FlameEdgeModel? _model;
    private bool _isDisposed;

    internal FlameEdgeResult(
        string folder,
        bool isTemporary,
        JobResult? record,
        string? note,
        string modelFile,
        IReadOnlyList<IEngine> engines
    )
    {
        Folder = folder;
        _isTemporary = isTemporary;
        _record = record;
        _note = note;
        _modelFile = modelFile;
        _engines = engines;
    }

    /// <summary>The folder with all files of the run: <c>result.json</c>, <c>predictor.onnx</c>, <c>personal/</c> and others.</summary>
    /// <remarks>Each site of a Canoe job has its own <c>SITE/predictor.onnx</c>. Open it with <see cref="FlameEdgeModel"/>.
    /// A job with an own loop or a Torch module has <c>model.safetensors</c>,
    /// and so has each site with a module.</remarks>
    public string Folder { get; }

    /// <summary>All rounds with their scores, and the outcome of each worker.</summary>
    /// <exception cref="InvalidOperationException">The top aggregator ran elsewhere, or the job has none.</exception>
    public JobResult Record =>
        _record
        ?? throw new InvalidOperationException(
            "This process has no results, because the job's top aggregator did not run here. "
                + "A job of only your own programs has none. Nor has a Canoe job: open a site's SITE/predictor.onnx in Folder"
        );

    /// <summary>
    /// Share of held-out rows that the last model classifies correctly, from 0 to 1; null without held-out rows, and for models of measured
    /// values.
    /// </summary>
    public double? Accuracy => _record is { Rounds: [.., var last] } ? last.Accuracy : null;

    /// <summary>
    /// Warnings that the model may be useless or its score misleading, such as a class that it never finds. Usually empty.
    /// </summary>
    public IReadOnlyList<string> Doubts => _record?.Doubts ?? [];

    /// <summary>The features ranked by their share of the gain of boosted trees, largest first. Empty for other models.</summary>
    public IReadOnlyList<FeatureShare> Importance => _record?.Importance ?? [];

    /// <summary>The learned model; disposed with this result.</summary>
    /// <exception cref="ModelMismatchException">
    /// The run produced no model that takes named columns. The message gives the reason.
    /// </exception>
    /// <exception cref="InvalidOperationException">The top aggregator ran elsewhere, or the job has none.</exception>
    /// <exception cref="ObjectDisposedException">This result is disposed.</exception>
    public FlameEdgeModel Model
    {
        get
        {
            lock (_gate)
            {
                ObjectDisposedException.ThrowIf(_isDisposed, this);
                return _model ??= Open(Path.Combine(Folder, Record.Server ?? string.Empty, _modelFile));
            }
        }
    }

    /// <inheritdoc/>
    public void Dispose()
    {
        lock (_gate)
        {
            _isDisposed = true;
            _model?.Dispose();
            if (_isTemporary && Directory.Exists(Folder))
            {
                Directory.Delete(Folder, recursive: true);
            }
        }
    }

    private FlameEdgeModel Open(string path) =>
        File.Exists(path) || _note is null ? FlameEdgeModel.Open(path, _engines) : throw new ModelMismatchException(_note);
}
