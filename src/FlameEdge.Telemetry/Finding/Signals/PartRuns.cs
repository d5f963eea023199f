using FlameEdge.Models.Telemetry;
using FlameEdge.Telemetry.Payloads;

namespace FlameEdge.Telemetry.Finding.Signals;

/// <summary>Divides the surveyed messages of a topic into the runs that may be bursts. The length of a burst is not known yet.</summary>
internal sealed class PartRuns
{
    private readonly TelemetryBurst _keys;

    /// <param name="parts">The topic's messages, oldest first.</param>
    /// <param name="keys">The fields and levels that place a part.</param>
    /// <param name="ended">A run whose last part came before this time has ended.</param>
    public PartRuns(SurveyedTopic topic, List<SeenPart> parts, TelemetryBurst keys, double ended)
    {
        _keys = keys;
        var names = parts[0].Values.Select(static value => value.Name).Where(DeviceKeys.IsKey).ToList();
        var devices = parts.GroupBy(part => string.Join('/', names.Select(part.TextIn)), StringComparer.Ordinal).ToList();
        var steps = devices.SelectMany(own => own.Zip(own.Skip(1), (before, after) => NumberOf(after) - NumberOf(before))).ToList();

        // Bursts of two parts that count up give the steps 1 and -1 in turn.
        CountsDown =
            steps.Count(static step => step == -1) > 2 * steps.Count(static step => step == 1) + (keys.Parts is null ? 0 : 1)
            || (keys is not { Id: null, IdLevel: null } && devices.Exists(own => RunsOf(own).Exists(IsFalling)));
        var hasStart = topic.FollowsPause && topic.Messages[0].Number == parts[0].Message.Number;
        foreach (var runs in devices.Select(RunsOf))
        {
            Whole.AddRange(
                runs.Where((run, at) => IsWhole(run, hasStart || at > 0, at < runs.Count - 1 || run[^1].Message.Seconds < ended))
            );
            var pauses = runs.Zip(runs.Skip(1), static (before, after) => after[0].Message.Seconds - before[^1].Message.Seconds);
            ShortestPause = pauses.Append(ShortestPause).Min();
        }
    }

    /// <summary>True if the numbers of a burst's parts fall.</summary>
    public bool CountsDown { get; }

    /// <summary>The runs that are whole bursts.</summary>
    public List<List<SeenPart>> Whole { get; } = [];

    /// <summary>The fewest seconds between two runs of a device.</summary>
    public double ShortestPause { get; } = double.PositiveInfinity;

    private bool IsFalling(List<SeenPart> run) =>
        run.Count > 1 && NumberOf(run[^1]) == 0 && run.Zip(run.Skip(1)).All(pair => NumberOf(pair.First) == NumberOf(pair.Second) + 1);

    private bool IsWhole(List<SeenPart> run, bool hasStart, bool hasEnd)
    {
        if (!_keys.IsNumbered)
        {
            return run.Count > 1 && hasStart && hasEnd;
        }

        var numbers = run.ConvertAll(part => NumberOf(part).GetValueOrDefault());
        var (lowest, highest) = (numbers.Min(), numbers.Max());
        return highest - lowest + 1 == run.Count
            && lowest <= (CountsDown ? 0 : 1)
            && (
                _keys.Parts is { } count
                    ? run[0].NumberIn(count) == run.Count
                    : (CountsDown ? hasStart : hasEnd) && (run.Count > 1 || _keys.PartLevel is not null)
            );
    }

    private List<List<SeenPart>> RunsOf(IEnumerable<SeenPart> parts)
    {
        List<List<SeenPart>> runs = [];
        foreach (var part in parts)
        {
            if (runs is not [.., var run] || !Continues(run[^1], part))
            {
                runs.Add([part]);
            }
            else if (!_keys.IsNumbered || NumberOf(part) != NumberOf(run[^1]))
            {
                run.Add(part);
            }
        }

        return runs;
    }

    private bool Continues(SeenPart last, SeenPart part)
    {
        // A number without a count may be that of a stream's messages, which never pause.
        var isSure = _keys.Parts is not null || _keys.PartLevel is not null;
        var ahead = (CountsDown ? -1 : 1) * (NumberOf(part) - NumberOf(last));
        return (isSure || part.Message.Seconds - last.Message.Seconds <= BurstKeys.UsualPauseSeconds)
            && (IdOf(part) is { } id ? id == IdOf(last) : !isSure || ahead >= 0);
    }

    private int? NumberOf(SeenPart part) =>
        _keys.PartLevel is { } level ? PartPlace.NumberOf(part.TextAt(level))
        : _keys.Part is { } name ? part.NumberIn(name)
        : null;

    private string? IdOf(SeenPart part) =>
        _keys.IdLevel is { } level ? part.TextAt(level)
        : _keys.Id is { } name ? part.TextIn(name)
        : null;
}
