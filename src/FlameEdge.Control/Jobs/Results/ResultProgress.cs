using System.Text.Json.Serialization;
using FlameEdge.Control.Fleet;

namespace FlameEdge.Control.Jobs.Results;

/// <summary>How far the present run has come with one result.</summary>
internal sealed class ResultProgress
{
    /// <summary>The last round that its top workers have reported.</summary>
    public int Round { get; set; }

    /// <summary>The last two checkpoints, the newest first.</summary>
    public List<CheckpointNote> Checkpoints { get; set; } = [];

    /// <summary>The checkpoint that a top worker has named as its last; null until one is done.</summary>
    public CheckpointNote? Last { get; set; }

    /// <summary>The checkpoint that has become a version.</summary>
    public string? Versioned { get; set; }

    /// <summary>True if an operator has gone back from this run, so that tools fetch a version in place of its checkpoint.</summary>
    public bool IsPassedOver { get; set; }

    /// <summary>True if an operator has withdrawn the model that this run started from, or one that this model went on from.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool HasWithdrawnStart { get; set; }

    public ModelScore? Score { get; set; }

    /// <summary>The round of the newest score, if that covers all trainers; else null.</summary>
    public int? WholeScoreRound { get; set; }

    /// <summary>The score of the model that the run started from, on this run's rows.</summary>
    public ModelScore? FormerScore { get; set; }

    [JsonIgnore]
    public CheckpointNote? Newest => Checkpoints.FirstOrDefault();

    /// <summary>True if a checkpoint has news. An aggregator stores its last round again with its score, or with the best model.</summary>
    public bool Lacks(CheckpointNote offered) =>
        Checkpoints.TrueForAll(known =>
            known.Hash != offered.Hash
            && (known.Run != offered.Run || known.Round < offered.Round || (known.Round, known.Worker) == (offered.Round, offered.Worker))
        );

    /// <summary>
    /// True for a checkpoint of a second run after the end. A gateway that joins a ring which has ended finds no peers, and learns alone.
    /// </summary>
    public bool IsAfterEnd(CheckpointNote offered) => Last is { } last && last.Run != offered.Run;

    public void Keep(CheckpointNote checkpoint)
    {
        Checkpoints = [checkpoint, .. Checkpoints.Where(known => known.Hash != checkpoint.Hash).Take(1)];
        Round = Math.Max(Round, checkpoint.Round);
    }

    /// <summary>Notes a top worker's last checkpoint. In a ring, any member with the last round will do.</summary>
    /// <param name="isOnline">True for a worker whose agent can send its checkpoint.</param>
    public void NoteLast(CheckpointNote last, Func<string, bool> isOnline)
    {
        if (
            Last is not { } known
            || known.Worker == last.Worker
            || last.Round > known.Round
            || (last.Round == known.Round && Lacks(known) && (IsKept() || (!isOnline(known.Worker) && isOnline(last.Worker))))
        )
        {
            Last = last;
        }

        bool IsKept() => !Lacks(last) && !IsAfterEnd(last);
    }
}
