using FlameEdge.Diagnostics;
using FlameEdge.Rounds;

namespace FlameEdge;

/// <summary>What a job has learned. Dispose it to free the model, and to delete the files of a run without a folder of its own.</summary>
public sealed class FlameEdgeResult : IDisposable
{
    private readonly Lock _gate = new();
    private readonly bool _isTemporary;
    private readonly JobResult? _record;
    private readonly string? _note;
    private FlameEdgeModel? _model;

    internal FlameEdgeResult(string folder, bool isTemporary, JobResult? record, string? note)
    {
        Folder = folder;
        _isTemporary = isTemporary;
        _record = record;
        _note = note;
    }

    /// <summary>The folder with all files of the run: <c>result.json</c>, <c>predictor.onnx</c>, <c>personal/</c> and others.</summary>
    public string Folder { get; }

    /// <summary>All rounds, with scores, and what became of each worker.</summary>
    /// <exception cref="InvalidOperationException">The top aggregator ran elsewhere, or the job has none.</exception>
    public JobResult Record =>
        _record ?? throw new InvalidOperationException("The results of a job are where its top aggregator runs, and it did not run here");

    /// <summary>Share of held-out rows that the last model classifies correctly, from 0 to 1; null without held-out rows, and for models of measured values.</summary>
    public double? Accuracy => _record is { Rounds: [.., var last] } ? last.Accuracy : null;

    /// <summary>Why the model may be of no use, or why its score means little, such as a class that it never finds. Mostly empty.</summary>
    public IReadOnlyList<string> Doubts => _record?.Doubts ?? [];

    /// <summary>All features by what boosted trees gained from them, the largest share first. Empty for other models.</summary>
    public IReadOnlyList<FeatureShare> Importance => _record?.Importance ?? [];

    /// <summary>The learned model; disposed with this result.</summary>
    /// <exception cref="ModelMismatchException">The run left none that takes named columns; the message says why.</exception>
    /// <exception cref="InvalidOperationException">The top aggregator ran elsewhere, or the job has none.</exception>
    public FlameEdgeModel Model
    {
        get
        {
            lock (_gate)
            {
                return _model ??= Open(Path.Combine(Folder, Record.Server ?? string.Empty, "predictor.onnx"));
            }
        }
    }

    /// <inheritdoc/>
    public void Dispose()
    {
        lock (_gate)
        {
            _model?.Dispose();
            if (_isTemporary && Directory.Exists(Folder))
            {
                Directory.Delete(Folder, recursive: true);
            }
        }
    }

    private FlameEdgeModel Open(string path) =>
        File.Exists(path) || _note is null ? FlameEdgeModel.Open(path) : throw new ModelMismatchException(_note);
}
