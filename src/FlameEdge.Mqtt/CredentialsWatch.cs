using FlameEdge.Mqtt.Identity;
using FlameEdge.Waiting;
using Microsoft.Extensions.Logging;

namespace FlameEdge.Mqtt;

/// <summary>Looks after the files an agent shows the broker: when they change, its connections are renewed one after the other and its session is kept.</summary>
internal sealed partial class CredentialsWatch(Credentials credentials, MqttOptions options, Func<CancellationToken, Task> renew, TimeProvider time, ILogger logger)
{
    private static readonly TimeSpan BetweenWarnings = TimeSpan.FromDays(1);

    private (DateTimeOffset From, DateTimeOffset Until)? life;
    private DateTimeOffset nextWarning;
    private string? seen;

    /// <summary>Watches until the group stops.</summary>
    public void Start(TaskGroup tasks) => tasks.Add(stopping => RunAsync(tasks, stopping));

    private async Task RunAsync(TaskGroup tasks, CancellationToken stopping)
    {
        seen = credentials.Stamp();
        life = credentials.Life();
        while (true)
        {
            WarnOfEnd();
            await Task.Delay(options.CredentialsCheck, time, stopping);

            // The group reports a failure, and the loop continues.
            await tasks.Start(RenewIfChangedAsync);
        }
    }

    private async Task RenewIfChangedAsync(CancellationToken stopping)
    {
        if (credentials.Stamp() is var found && found != seen && AreUsable())
        {
            seen = found;
            life = credentials.Life();
            nextWarning = default;
            LogRenewing(options.Host, options.Port);
            await renew(stopping);
        }
    }

    private void WarnOfEnd()
    {
        var now = time.GetUtcNow();
        if (life is { } valid && now >= nextWarning && now < valid.Until && CertificateLife.EndsSoon(valid.From, valid.Until, now))
        {
            nextWarning = now + BetweenWarnings;
            LogEnding(options.CertificateFile!, valid.Until.UtcDateTime); // not null: it has been read
        }
    }

    /// <summary>Certificate and key are two files: between the two writes they do not fit, and the connection that still works is kept.</summary>
    private bool AreUsable()
    {
        try
        {
            credentials.Check();
            return true;
        }
        catch (CredentialsException exception)
        {
            LogUnusable(exception.Message);
            return false;
        }
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "The certificate {File} ends at {Until:u}: have it renewed and put the new files in its place, no restart is needed.")]
    private partial void LogEnding(string file, DateTime until);

    [LoggerMessage(Level = LogLevel.Information, Message = "Certificate or password for the broker at {Host}:{Port} changed: the connections are renewed.")]
    private partial void LogRenewing(string host, int port);

    [LoggerMessage(Level = LogLevel.Warning, Message = "Certificate or password changed and cannot be used: {Cause}. The present connections are kept.")]
    private partial void LogUnusable(string cause);
}
