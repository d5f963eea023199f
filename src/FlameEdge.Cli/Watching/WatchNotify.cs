using System.Text;
using FlameEdge.Agent.Files;
using FlameEdge.Diagnostics;
using FlameEdge.Live.Notifying;
using FlameEdge.State;

namespace FlameEdge.Cli.Watching;

/// <summary><c>watch --notify</c>: stores the address of a webhook, and sends a test message.</summary>
/// <param name="folder">The folder for the file with the address.</param>
/// <param name="file">The agent's settings, which name that file.</param>
internal sealed class WatchNotify(WatchFolder folder, GatewayFile file, WatchScreen screen, TimeProvider time)
{
    /// <summary>Parses the webhook's address. The error message does not quote the address, which is a secret.</summary>
    /// <exception cref="TopologyException">The text is not a valid address.</exception>
    public static Uri AddressOf(string text) =>
        WebhookAddress.TryParse(text, out var address)
            ? address
            : throw new TopologyException(
                "--notify needs an address that begins with https:// or http://, such as https://ntfy.sh/my-plant"
            );

    /// <summary>Stores the address. Only a new one gets a test message, so that a service can start with the same command.</summary>
    public async Task KeepAsync(Uri address, CancellationToken cancellationToken)
    {
        var settings = file.Read().Settings;
        var isKnown = WebhookAddress.TryRead(folder.NotifyFile, out var known, out _) && known.AbsoluteUri == address.AbsoluteUri;
        if (!isKnown)
        {
            // From here on, this process creates files that only their owner can read.
            PrivateFiles.Keep(settings.State, settings.DataFolder);
            DurableFile.Write(folder.NotifyFile, new(Encoding.UTF8.GetBytes($"{address.OriginalString}\n")));
        }

        if (!settings.Notify.Any(hook => Path.GetFullPath(hook.UrlFile) == Path.GetFullPath(folder.NotifyFile)))
        {
            file.Add([("notify", new() { ["urlFile"] = Path.GetFileName(folder.NotifyFile) })]);
        }

        var outcome = isKnown ? null : await new Webhook(new(folder.NotifyFile), time).TestAsync(settings.Name, cancellationToken);
        if (outcome is { IsDelivered: false })
        {
            screen.Warn($"the test message has not arrived: {outcome.Text}");
        }
        else
        {
            screen.Line(isKnown ? $"Alarms go to {address.Host}." : $"A test message has gone to {address.Host}.");
        }
    }
}
