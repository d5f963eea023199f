using FlameEdge.Diagnostics;
using FlameEdge.Live.Answers;
using FlameEdge.Live.Classifying;
using FlameEdge.Live.Numbers;
using FlameEdge.Telemetry;
using FlameEdge.Telemetry.Collecting;
using FlameEdge.Telemetry.Media;

namespace FlameEdge.Live.Devices;

/// <summary>Holds a monitor's model, which predicts classes or measured values, and its confidence threshold. Not thread-safe.</summary>
internal sealed class ModelInUse
{
    // Guards the model itself, which classifies pictures outside the monitor's lock.
    private readonly Lock _using = new();
    private IWindowClassifier? _classifier;
    private double _sureAbove = Certainty.Unjudged;

    /// <summary>The classes that the model knows; empty without a model.</summary>
    public IReadOnlyList<string> Classes => _classifier?.Classes ?? [];

    /// <summary>The predictor of measured values; null without a model.</summary>
    public NumbersInUse? Numbers { get; private set; }

    /// <summary>True if the model learns from answers at once.</summary>
    public bool IsLive => _classifier is LearnerClassifier;

    /// <summary>True if the model has not been scored on all held-out rows.</summary>
    public bool IsUnjudged { get; set; }

    /// <summary>The classes that answers can name. A dataset without classes may have a model that knows some.</summary>
    public IReadOnlyList<string> AnswerClasses(MonitorRules terms) => terms.Classes.Count > 0 ? terms.AllClasses : Classes;

    /// <summary>False if no window will show this class any more: the model lacks it, or the monitor names no model.</summary>
    public bool MayName(string name, MonitorRules terms) =>
        _classifier is null ? terms.Model is not null : _classifier is LearnerClassifier || Classes.Contains(name);

    /// <summary>True if a live site has lost all that it knew of a class.</summary>
    public bool HasLost(string name) => _classifier is LearnerClassifier learner && !learner.MayName(name);

    /// <summary>True if the model is sure enough for its class to count.</summary>
    public bool IsSure(NamedClass named) => SurenessOf(named) > _sureAbove;

    /// <summary>Switches to this model, or to none for null, and disposes of the previous one.</summary>
    public void Use(IWindowClassifier? model)
    {
        lock (_using)
        {
            _classifier?.Dispose();
            _classifier = model;
        }

        _sureAbove = Certainty.Unjudged;
        IsUnjudged = model is not null;
        Numbers = model is null ? null : new(model as INumberModel);
    }

    /// <summary>Computes the confidence threshold from held-out rows.</summary>
    public void Judge(IReadOnlyList<LabelledRow> heldAside)
    {
        var answers = new List<(bool IsRight, double Confidence)>();

        // A live site's model learns from these rows too, so they cannot score it.
        foreach (var row in _classifier is LearnerClassifier ? [] : heldAside)
        {
            if (ClassOf(row.Values) is { } named)
            {
                answers.Add((named.Class == row.Class, SurenessOf(named)));
            }
        }

        _sureAbove = Certainty.Of(answers);
        IsUnjudged = false;
    }

    /// <summary>The class of a window; null if the model fails on this window or returns no finite confidence.</summary>
    /// <param name="samples">The window's raw samples, if the dataset has them. A live site takes the features even then.</param>
    public NamedClass? ClassOf(float[] features, string? level = null, float[]? samples = null)
    {
        try
        {
            using var held = _using.EnterScope();
            NamedClass? named = _classifier is LearnerClassifier learner
                ? learner.Name(level, features)
                : _classifier?.Classify(samples ?? features);
            return named is { } found && double.IsFinite(found.Confidence) ? found : null;
        }
        catch (ModelMismatchException)
        {
            return null;
        }
    }

    /// <summary>The class of a picture or a clip, or why it has none. Any thread may call this.</summary>
    public (NamedClass? Named, string? Why) ClassOf(MediaMessage media, string level)
    {
        try
        {
            using var held = _using.EnterScope();
            NamedClass? named = _classifier is IMediaClassifier whole ? whole.Classify(media) : ClassOf(media.Summary, level);
            return named is { } found && double.IsFinite(found.Confidence) ? (found, null)
                : _classifier is null ? (null, "it has no model yet; the topic 'model' has the reason")
                : (null, "the model has no answer");
        }
        catch (ModelMismatchException error)
        {
            return (null, error.Message);
        }
    }

    // A rare class is named at a low probability, so its odds count as often as they did when it was named.
    private double SurenessOf(NamedClass named) =>
        _classifier?.WeightOf(named.Class) is > 1 and var weight
            ? weight * named.Confidence / ((weight * named.Confidence) + 1 - named.Confidence)
            : named.Confidence;
}
