using FlameEdge.Models.Description;
using FlameEdge.Rounds;

namespace FlameEdge.Models;

/// <summary>Adds up how unusual rows are, for the limit of a model that has learned what is usual. Not thread-safe.</summary>
internal sealed class ErrorCounter
{
    private readonly MomentsCounter _errors = new();
    private readonly Dictionary<int, long> _steps = [];
    private double _sum;
    private long _count;

    /// <summary>The mean error of at least one row.</summary>
    public double Mean => _sum / _count;

    /// <summary>True while all errors are finite.</summary>
    public bool IsFinite => double.IsFinite(_sum);

    /// <summary>Counts a row's error.</summary>
    public void Add(double error)
    {
        _sum += error;
        _count++;
        if (IsFinite)
        {
            _errors.Add(error);
            var step = ErrorSpread.StepOf(error);
            _steps[step] = _steps.GetValueOrDefault(step) + 1;
        }
    }

    /// <summary>The sums of at least one row; none if an error was not finite.</summary>
    /// <param name="baseline">The errors of a simple model on the same rows.</param>
    public IReadOnlyList<NumberSums> ToSums(MomentsCounter baseline)
    {
        var simple = baseline.ToMoments();
        return IsFinite ? [new(_errors.ToMoments(), simple, null, simple, null) { Spread = ErrorSpread.Of(_steps) }] : [];
    }

    /// <summary>The score of at least one picture, whose error is the largest value of its map.</summary>
    public EvaluationResult ToScoreOfPatches()
    {
        IReadOnlyList<NumberSums> sums = [.. ToSums(_errors).Select(static one => one with { AreOfPatches = true })];
        return new((int)_count, 0, Mean) { Sums = sums, Numbers = NumberSums.ScoresOf(sums, [DataDescription.Reconstruction]) };
    }
}
