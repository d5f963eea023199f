using FlameEdge.Hosting;
using FlameEdge.Rounds;

namespace FlameEdge.View.Jobs;

/// <summary>The rounds of a job that the page can show. In a long job, the older rounds are thinned out.</summary>
internal sealed class RoundBook
{
    /// <summary>The maximum number of rounds that are kept.</summary>
    public const int MaxRounds = 600;

    /// <summary>The number of newest rounds that keep their lists of workers.</summary>
    public const int Detailed = 30;

    private readonly SortedList<int, (RoundRow Row, long Version)> _rounds = [];
    private DateTimeOffset _newest;
    private bool _hasPast;
    private int _step = 1;

    /// <summary>The version at which rounds were last removed. A page with an older version must replace all its rounds.</summary>
    public long Begun { get; private set; }

    /// <summary>Number of the newest round; 0 without any.</summary>
    public int Last => _rounds.Count == 0 ? 0 : _rounds.GetKeyAtIndex(_rounds.Count - 1);

    /// <summary>True if rounds are missing at the beginning, and no checkpoint was read.</summary>
    public bool LacksFirst => !_hasPast && (_rounds.Count == 0 || _rounds.GetKeyAtIndex(0) > 1);

    /// <summary>Rounds that are new or have changed after a version.</summary>
    public IReadOnlyList<RoundRow> Since(long version) =>
        [.. _rounds.Values.Where(round => round.Version > version).Select(static round => round.Row)];

    /// <summary>Records a round that was just reported.</summary>
    public void Take(RoundNotice notice, DateTimeOffset time, long version)
    {
        if (notice.Round < 1 || time < _newest)
        {
            return; // Ignores an old round, which a replaced aggregator may have left at the broker.
        }

        _newest = time;
        ForgetAbove(notice.Round, version);
        var row = RoundRow.Of(notice);
        var isKnown = _rounds.TryGetValue(notice.Round, out var known);

        // After an aggregator's restart, only some trainers may score a round again.
        if (isKnown && row.Coverage is not null && notice.IsLastScore != true && HasWholeScore(known.Row))
        {
            return;
        }

        Put(
            isKnown && known.Row.CountedNames is not null
                ? row with
                {
                    CountedNames = known.Row.CountedNames,
                    Others = known.Row.Others,
                }
                : row,
            version
        );
        Thin(version);
    }

    /// <summary>Records the verdicts of a round. The round's own message may arrive later.</summary>
    public void Take(VerdictsEvent verdicts, long version)
    {
        if (verdicts.Round > Last - Detailed && verdicts.Round > 0)
        {
            Put(
                (_rounds.TryGetValue(verdicts.Round, out var known) ? known.Row : new RoundRow { Round = verdicts.Round }).With(
                    verdicts.Verdicts ?? []
                ),
                version
            );
        }
    }

    /// <summary>Records the rounds of a checkpoint. Scored rounds that are already known are kept.</summary>
    public void Take(IReadOnlyList<RoundResult> rounds, long version)
    {
        _hasPast = true;
        foreach (var round in rounds.Where(round => !_rounds.TryGetValue(round.Round, out var known) || known.Row.Accuracy is null))
        {
            Put(RoundRow.Of(round), version);
        }

        Thin(version);
    }

    /// <summary>Removes all rounds, when the job starts a new run.</summary>
    public void Clear(long version)
    {
        _newest = default;
        _hasPast = false;
        _step = 1;
        ForgetAbove(0, version);
    }

    private static bool HasWholeScore(RoundRow row) => row.Coverage is null && row is not { Accuracy: null, Loss: null, Metrics: null };

    private void Put(RoundRow row, long version)
    {
        _rounds[row.Round] = (row, version);
        var old = _rounds.Count - Detailed - 1;
        if (old >= 0 && _rounds.GetValueAtIndex(old) is var (former, known) && former.CountedNames is not null)
        {
            _rounds.SetValueAtIndex(old, (former.Brief(), known)); // Keeps the version, because the page already has this round.
        }
    }

    // Later rounds are obsolete after a new run, or after a restart from an older checkpoint.
    private void ForgetAbove(int round, long version)
    {
        while (Last > round)
        {
            _rounds.RemoveAt(_rounds.Count - 1);
            Begun = version;
        }
    }

    private void Thin(long version)
    {
        if (_rounds.Count > MaxRounds)
        {
            Begun = version;
            KeepEvery(_step);
            while (_rounds.Count > MaxRounds * 2 / 3)
            {
                KeepEvery(_step *= 2);
            }
        }

        for (var index = 0; index < _rounds.Count - Detailed; index++)
        {
            var (row, known) = _rounds.GetValueAtIndex(index);
            _rounds.SetValueAtIndex(index, (row.Brief(), known));
        }
    }

    // The first round stays, and so do the newest ones.
    private void KeepEvery(int step)
    {
        for (var index = _rounds.Count - Detailed - 1; index > 0; index--)
        {
            if ((_rounds.GetKeyAtIndex(index) - 1) % step != 0)
            {
                _rounds.RemoveAt(index);
            }
        }
    }
}
