namespace FlameEdge.Mqtt.Access;

/// <summary>Finds out whether a program still has the rights of 0.5.0 or earlier, with which it may read messages for others.</summary>
/// <remarks>It sends itself a message that is addressed to no member, in a job that cannot exist.</remarks>
/// <param name="role">The program's role on the channel <c>spec</c>. The old rights name it.</param>
/// <param name="longestPause">Each test costs a connection, which counts on a metered line.</param>
internal sealed class OldRightsWatch(MqttSession session, string role, TimeSpan longestPause)
{
    private const string UnusedName = "no_member";
    private const string Place = "_rights/spec/default";

    // So many tests without a result are not caused by a restart of the broker.
    private const int Attempts = 5;
    private static readonly TimeSpan s_firstPause = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan s_timeout = TimeSpan.FromSeconds(30);

    /// <summary>Reports true while the rights are old, and ends after it has reported false.</summary>
    public async Task RunAsync(Func<bool, Task> report, CancellationToken cancellationToken)
    {
        var hasLogin = session.Options is not { CertificateFile: null, PasswordFile: null };
        var isOld = false;
        var failures = 0;
        for (var pause = s_firstPause; hasLogin && failures < Attempts; pause = pause * 2 < longestPause ? pause * 2 : longestPause)
        {
            var found = session.IsConnected ? await AreOldAsync(cancellationToken) : null;
            if (found == false)
            {
                break;
            }

            isOld |= found == true;
            failures += !isOld && session.IsConnected ? 1 : 0;
            await (isOld ? report(true) : Task.CompletedTask);
            await Task.Delay(pause, session.Time, cancellationToken);
        }

        await report(false);
    }

    /// <summary>Tests the rights once; null if the test had no result.</summary>
    /// <remarks>A broker that also accepts a message in another's name checks no rights. <c>doctor</c> has a line for that.</remarks>
    public async Task<bool?> AreOldAsync(CancellationToken cancellationToken)
    {
        var readsOthers = !await IsRefusedAsync(session.Agent.Value, UnusedName, cancellationToken);
        return readsOthers == true ? await IsRefusedAsync(UnusedName, session.Agent.Value, cancellationToken) : readsOthers;
    }

    private Task<bool?> IsRefusedAsync(string from, string to, CancellationToken cancellationToken)
    {
        var prefix = session.Options.Prefix;
        var own = $"{prefix}/here/{Place}/{session.Agent.Value}/probe_0";
        return RightsProbe.IsRefusedAsync(
            session,
            new($"{prefix}/data/{Place}/{from}/{to}/{role}", own, IsOfReading: true),
            s_timeout,
            cancellationToken
        );
    }
}
