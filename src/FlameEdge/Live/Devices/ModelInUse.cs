using FlameEdge.Diagnostics;
using FlameEdge.Live.Answers;
using FlameEdge.Live.Classifying;
using FlameEdge.Live.Numbers;
using FlameEdge.Telemetry;
using FlameEdge.Telemetry.Collecting;

namespace FlameEdge.Live.Devices;

/// <summary>The model that names classes, and how sure it must be of one, or that gives measured values. Not thread-safe.</summary>
internal sealed class ModelInUse
{
    private IWindowClassifier? _classifier;

    /// <summary>The classes that it knows; none without a model.</summary>
    public IReadOnlyList<string> Classes => _classifier?.Classes ?? [];

    /// <summary>What it expects of measured values; null while there is no model.</summary>
    public NumbersInUse? Numbers { get; private set; }

    /// <summary>Above this confidence its class counts.</summary>
    public double SureAbove { get; private set; } = Certainty.Unjudged;

    /// <summary>True where it was not compared with all rows held aside.</summary>
    public bool IsUnjudged { get; set; }

    /// <summary>The classes that answers can name. A dataset without classes may have a model that knows some.</summary>
    public IReadOnlyList<string> AnswerClasses(MonitorTerms terms) => terms.Classes.Count > 0 ? terms.AllClasses : Classes;

    /// <summary>Uses this one; null for none. The one before is closed.</summary>
    public void Use(IWindowClassifier? model)
    {
        _classifier?.Dispose();
        _classifier = model;
        SureAbove = Certainty.Unjudged;
        IsUnjudged = model is not null;
        Numbers = model is null ? null : new(model as INumberModel);
    }

    /// <summary>Finds out how sure it must be.</summary>
    public void Judge(IReadOnlyList<LabelledRow> heldAside)
    {
        var answers = new List<(bool IsRight, double Confidence)>();

        // A live site learns these rows too, so they cannot judge it.
        foreach (var row in _classifier is LearnerClassifier ? [] : heldAside)
        {
            if (ClassOf(row.Values) is { } named)
            {
                answers.Add((named.Class == row.Class, named.Confidence));
            }
        }

        SureAbove = Certainty.Of(answers);
        IsUnjudged = false;
    }

    /// <summary>The class of a window. One that the model fails on, or has no number for, has none; the next one may have.</summary>
    public NamedClass? ClassOf(float[] features, string? level = null)
    {
        try
        {
            NamedClass? named = _classifier is LearnerClassifier learner ? learner.Name(level, features) : _classifier?.Classify(features);
            return named is { } found && double.IsFinite(found.Confidence) ? found : null;
        }
        catch (ModelMismatchException)
        {
            return null;
        }
    }
}
