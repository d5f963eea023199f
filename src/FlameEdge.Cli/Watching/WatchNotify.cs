using System.Text;
using System.Text.Json.Nodes;
using FlameEdge.Agent.Configuration;
using FlameEdge.Agent.Files;
using FlameEdge.Diagnostics;
using FlameEdge.Live.Notifying;

namespace FlameEdge.Cli.Watching;

/// <summary>Writes the options of <c>watch</c> about notifications into the settings, and sends a test message.</summary>
/// <param name="folder">The folder for the file with the address.</param>
/// <param name="file">The agent's settings, which name that file.</param>
internal sealed class WatchNotify(WatchFolder folder, GatewayFile file, WatchScreen screen, TimeProvider time)
{
    private string OwnFile => Path.GetFullPath(folder.NotifyFile);

    /// <summary>The webhook that the controller uses too; null for none.</summary>
    public WebhookSettings? SharedWebhook() =>
        Find(new()) ?? (File.Exists(OwnFile) ? new(OwnFile) { Page = file.Read().Settings.PageUrl } : null);

    /// <summary>Stores the options.</summary>
    /// <exception cref="TopologyException">The settings have no place for the webhook.</exception>
    public async Task KeepAsync(NotifyRequest request, CancellationToken cancellationToken)
    {
        if (request.HeartbeatFile is { } heartbeat)
        {
            file.Change(settings => (settings[HeartbeatKey.Name] ??= new JsonObject())[NotifyKey.UrlFile] = heartbeat);
            screen.Line($"The heartbeat goes to {AddressIn(heartbeat)?.Host}.");
        }

        if (request.PageUrl is { } page)
        {
            KeepPage(page == NotifyKey.Off ? null : page, request);
        }

        if (request.ChangesWebhook)
        {
            await KeepWebhookAsync(request, cancellationToken);
        }
    }

    private static Uri? AddressIn(string? path) =>
        path is not null && WebhookAddress.TryRead(path, out var address, out _) ? address : null;

    private static void Set(JsonObject entry, string key, JsonNode? value)
    {
        entry[key] = value;
        if (value is null)
        {
            entry.Remove(key);
        }
    }

    private void KeepPage(string? page, NotifyRequest request)
    {
        file.Change(settings => Set(settings, PageUrlKey.Name, page));
        screen.Line(page is null ? "Notifications have no link." : $"Notifications link to {page}");
        if (page is not null && new Uri(page).IsLoopback)
        {
            screen.Warn("these links work only on this machine; give --page-url the address that a phone can reach");
        }

        if (page is not null && request.Address is null && SharedWebhook() is null)
        {
            screen.Warn("there is no webhook for these links yet; add --notify or --notify-file");
        }
    }

    // The webhook that the options change. A new address replaces only one that --notify has stored.
    private WebhookSettings? Find(NotifyRequest request)
    {
        var webhooks = file.Read().Settings.LinkedWebhooks();
        return webhooks.FirstOrDefault(hook => hook.UrlFile == request.File)
            ?? webhooks.FirstOrDefault(hook => hook.UrlFile == OwnFile)
            ?? webhooks.FirstOrDefault(hook => request.Address is null || AddressIn(hook.UrlFile) == request.Address);
    }

    // Only a new address or format gets a test message, so that a service can start with the same command.
    private async Task KeepWebhookAsync(NotifyRequest request, CancellationToken cancellationToken)
    {
        var settings = file.Read().Settings;
        var before = Find(request);
        var known = AddressIn(before?.UrlFile);
        var address = request.Address ?? known;
        var format = request.Format?.ToLowerInvariant() ?? FormatFor(address, known, before);
        file.Change(json => Write(EntryOf(json, before), request, format));
        if (request is { Address: { } given, File: null } && AddressIn(OwnFile)?.AbsoluteUri != given.AbsoluteUri)
        {
            // From here on, this process creates files that only their owner can read.
            PrivateFiles.Keep(settings.State, settings.DataFolder);
            file.Files.Write(OwnFile, Encoding.UTF8.GetBytes($"{given.OriginalString}\n"));
        }

        var webhook = Find(request) ?? new(request.File ?? OwnFile, format) { Page = settings.PageUrl };
        if (known is not null && known.AbsoluteUri == address?.AbsoluteUri && format == before?.Format)
        {
            screen.Line($"Alarms go to {known.Host}.");
        }
        else if (await new Webhook(webhook, time).TestAsync(settings.Name, cancellationToken) is { IsDelivered: false } outcome)
        {
            screen.Warn($"the test message has not arrived: {outcome.Text}");
        }
        else
        {
            screen.Line($"A test message has gone to {address?.Host}.");
        }
    }

    // A server keeps its format. One that the user has chosen also holds for a new server, unless that server's name shows another.
    private static string? FormatFor(Uri? address, Uri? known, WebhookSettings? before)
    {
        if (address is null || address.Host == known?.Host)
        {
            return before?.Format;
        }

        var isChosen = known is null || before?.Format != Webhook.FormatFor(known);
        return isChosen && Webhook.FormatFor(address) == WebhookBody.Json ? before?.Format : null;
    }

    private JsonObject EntryOf(JsonObject settings, WebhookSettings? known)
    {
        var list = (settings[NotifyKey.Name] ??= new JsonArray()).AsArray();
        if (
            list.OfType<JsonObject>().FirstOrDefault(entry => known is not null && entry[NotifyKey.UrlFile]?.ToString() == known.Name) is
            { } found
        )
        {
            return found;
        }

        if (list.Count >= NotifyKey.MaxWebhooks)
        {
            throw new TopologyException($"{file.Path} has {list.Count} webhooks, which is the limit; remove one");
        }

        var added = new JsonObject { [NotifyKey.UrlFile] = known?.Name };
        list.Add((JsonNode)added);
        return added;
    }

    private void Write(JsonObject entry, NotifyRequest request, string? format)
    {
        if (request.Address is not null)
        {
            entry[NotifyKey.UrlFile] = request.File is { } path && path != OwnFile ? path : Path.GetFileName(OwnFile);
        }

        Set(entry, NotifyKey.Format, format);
        if (request.SendsQuestions is { } isOn)
        {
            entry[NotifyKey.Questions] = isOn;
        }

        if (request.RepeatAfter is { } repeat)
        {
            entry[NotifyKey.RepeatAfter] = repeat;
        }
    }
}
