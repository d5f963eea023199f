using FlameEdge.Hosting;
using FlameEdge.Waiting;

namespace FlameEdge.Running;

/// <summary>Brings the last state of a run to the broker. <see cref="EndedRunCheck"/> reads it in the other processes.</summary>
internal static class RunEnd
{
    private const int QuietSeconds = 2;

    // After a broker's restart, a connection can pause for a minute.
    private const int LongestSeconds = 90;

    /// <summary>Waits until the broker has the notices. The job's result is already stored, so a missing broker is no error.</summary>
    public static async Task PublishAsync(
        IReadOnlyList<JobNotices> notices,
        TextWriter output,
        TimeProvider time,
        CancellationToken cancellationToken
    )
    {
        if (await ArriveAsync(QuietSeconds))
        {
            return;
        }

        output.WriteLine($"waits up to {LongestSeconds} s for the broker, to tell the other workers that the job has ended");
        if (!await ArriveAsync(LongestSeconds))
        {
            output.WriteLine("the broker has not received the end of the job. Stop the other workers, or they wait for rounds.patience");
        }

        Task<bool> ArriveAsync(int seconds) =>
            Deadline.TryAsync(
                TimeSpan.FromSeconds(seconds),
                time,
                token => Task.WhenAll(notices.Select(one => one.FinishAsync(token))),
                cancellationToken
            );
    }
}
