using FlameEdge.Agent;
using FlameEdge.Channels;
using FlameEdge.Client.Jobs;
using FlameEdge.Control.Fleet;
using FlameEdge.Diagnostics;

namespace FlameEdge.Cli.Operating;

/// <summary>The lines of <c>doctor</c> about the controller and its list of problems.</summary>
internal static class ProblemFindings
{
    /// <summary>The controller's line, then a line for each problem.</summary>
    /// <param name="birth">The controller's birth message; null for none.</param>
    /// <param name="notices">What the session has just read.</param>
    public static async Task<IReadOnlyList<Finding>> ReadAsync(
        OperatorSession session,
        ControllerBirth? birth,
        IReadOnlyDictionary<BulletinTopic, Bulletin> notices,
        CancellationToken cancellationToken
    )
    {
        if (birth is null)
        {
            var text =
                $"'{session.Controller}' has never connected to this broker with this --prefix; "
                + "start it with `flame-edge controller`, or name another with --controller";
            return [new(false, "controller", text, ExitCode.TimedOut)];
        }

        var (reading, report) = await ProblemReading.CheckAsync(session, notices, cancellationToken);
        List<Finding> found = [.. report.Problems.Select(Of)];
        if (report.Problems is not [{ Kind: ProblemKinds.DeadController }, ..])
        {
            found.Insert(
                0,
                session.Mismatch is { } why
                    ? Bad("controller", why, ExitCode.BadData)
                    : new(true, "controller", $"'{session.Controller}' with epoch {birth.Epoch}")
            );
        }

        if (report.Count > report.Problems.Count)
        {
            var kinds = (reading.List?.More ?? new Dictionary<string, int>()).Select(static kind => $"{kind.Value} {kind.Key}");
            var text = $"{report.Count - report.Problems.Count} more are not listed ({string.Join(", ", kinds)})";
            found.Add(Bad("problems", $"{text}; see `flame-edge fleet list` and `flame-edge job list`", ExitCode.BadState));
        }

        if (report.Doubt is { } doubt)
        {
            found.Add(reading.IsListRejected ? Bad("problems", doubt, ExitCode.BadState) : new(true, "problems", doubt) { IsNote = true });
        }
        else if (report.Count == 0)
        {
            found.Add(new(true, "problems", "the controller lists none"));
        }

        return found;
    }

    private static Finding Of(FleetProblem problem)
    {
        var code = problem.Kind switch
        {
            ProblemKinds.DeadController or ProblemKinds.Lost or ProblemKinds.Isolated => ExitCode.TimedOut,
            ProblemKinds.OldRights => ExitCode.BrokerUnreachable,
            ProblemKinds.FailedJob => ExitCode.JobFailed,
            _ => ExitCode.BadData,
        };
        return Bad(problem.Subject, problem.Since is { } since ? $"{problem.Text} (since {since.UtcDateTime:u})" : problem.Text, code);
    }

    private static Finding Bad(string what, string text, int code) =>
        new(false, PlainText.Of(what), PlainText.Of(text), code) { IsOfList = true };
}
