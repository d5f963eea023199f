using FlameEdge.Control.Content;
using FlameEdge.Control.Jobs;
using FlameEdge.Mqtt;

namespace FlameEdge.Client.Jobs;

/// <summary>Submits a job to a controller, and sends the files that the controller requests.</summary>
internal static class JobSubmission
{
    /// <summary>Submits the job and returns its status after the controller has accepted it.</summary>
    /// <exception cref="Diagnostics.TopologyException">The controller rejects the job.</exception>
    /// <exception cref="Diagnostics.JobFailedException">The controller does not answer.</exception>
    public static async Task<JobStatus> SendAsync(OperatorSession session, JobParcel parcel, CancellationToken cancellationToken)
    {
        if (parcel.Base is var (hashes, path))
        {
            parcel.StartFiles.Remember(hashes, path);
        }

        await using var backend = new MqttChannelBackend(session.Session);
        await using var serving =
            parcel.Files.Count == 0 ? null : await ServeAsync(parcel, session, backend, cancellationToken).ConfigureAwait(false);
        var desired = new DesiredJob
        {
            State = "running",
            Text = parcel.Text,
            Files = parcel.Files.Count == 0 ? null : parcel.Files,
        };
        // Only a deleted job has no status, so the result is not null.
        return (await session.AskAsync(parcel.Job, desired, serving, cancellationToken).ConfigureAwait(false))!;
    }

    private static async Task<ContentExchange> ServeAsync(
        JobParcel parcel,
        OperatorSession session,
        MqttChannelBackend backend,
        CancellationToken cancellationToken
    )
    {
        var channel = await backend
            .OpenAsync(ContentEndpoint.OfAgent(parcel.Job, session.Self, session.Controller, 1), cancellationToken)
            .ConfigureAwait(false);
        var exchange = new ContentExchange(channel, session.Time, (hash, _) =>
            new(parcel.Content.TryGetValue(hash, out var read) ? read() : (ReadOnlyMemory<byte>?)null)
        );
        await exchange.JoinAsync(cancellationToken).ConfigureAwait(false);
        return exchange;
    }
}
