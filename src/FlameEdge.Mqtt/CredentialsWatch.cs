using FlameEdge.Mqtt.Identity;
using FlameEdge.Waiting;
using Microsoft.Extensions.Logging;

namespace FlameEdge.Mqtt;

/// <summary>Watches an agent's credential files. When they change, it renews the connections one by one and keeps the session.</summary>
internal sealed partial class CredentialsWatch(
    Credentials credentials,
    MqttOptions options,
    Func<CancellationToken, Task> renew,
    TimeProvider time,
    ILogger logger
)
{
    private static readonly TimeSpan s_betweenWarnings = TimeSpan.FromDays(1);

    private (string File, CertificateLife Life, string? Skipped)? _used;
    private DateTimeOffset _nextWarning;
    private string? _seen;

    /// <summary>Watches until the group stops.</summary>
    public void Start(TaskGroup tasks) => tasks.Add(stopping => RunAsync(tasks, stopping));

    private async Task RunAsync(TaskGroup tasks, CancellationToken stopping)
    {
        _seen = credentials.Stamp();
        ReadCertificateInUse();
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
        if (credentials.Stamp() is var found && found != _seen && AreUsable())
        {
            _seen = found;
            ReadCertificateInUse();
            _nextWarning = default;
            LogRenewing(options.Host, options.Port);
            await renew(stopping);
        }
    }

    private void ReadCertificateInUse()
    {
        _used = credentials.InUse();
        if (_used is { Skipped: { } cause, File: var file })
        {
            LogSkipped(cause, file);
        }
    }

    private void WarnOfEnd()
    {
        var now = time.GetUtcNow();
        if (_used is var (file, life, _) && now >= _nextWarning && now < life.Until && life.EndsSoon(now))
        {
            _nextWarning = now + s_betweenWarnings;
            LogEnding(file, life.Until.UtcDateTime);
        }
    }

    /// <summary>
    /// Checks the new files. Certificate and key do not match between their two writes, so the working connection is kept until they do.
    /// </summary>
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

    [LoggerMessage(Level = LogLevel.Warning, Message = "A certificate cannot be used: {Cause}. The one in {File} is used instead.")]
    private partial void LogSkipped(string cause, string file);

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "The certificate {File} ends at {Until:u}: call 'flame-edge identity renew', or put new files in the configured place."
    )]
    private partial void LogEnding(string file, DateTime until);

    [LoggerMessage(
        Level = LogLevel.Information,
        Message = "Certificate or password for the broker at {Host}:{Port} changed: the connections are renewed."
    )]
    private partial void LogRenewing(string host, int port);

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "Certificate or password changed and cannot be used: {Cause}. The present connections are kept."
    )]
    private partial void LogUnusable(string cause);
}
