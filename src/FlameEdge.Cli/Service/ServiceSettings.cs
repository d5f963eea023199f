using System.CommandLine;
using System.Globalization;
using System.Text;
using System.Text.Json.Nodes;
using FlameEdge.Agent.Settings;
using FlameEdge.Agent.Verbs;
using FlameEdge.Cli.Searching;
using FlameEdge.Cli.Verbs;
using FlameEdge.Cli.Watching;
using FlameEdge.Live.Notifying;
using FlameEdge.Mqtt;
using FlameEdge.State;

namespace FlameEdge.Cli.Service;

/// <summary>The service's folder of settings: the broker for all commands, the options of <c>watch</c>, and the secrets.</summary>
/// <remarks>The unit passes the file <c>options</c> to <c>watch</c>. Each line is an option with its value, or a filter in quotes.</remarks>
internal sealed class ServiceSettings(string folder)
{
    private const string OptionsFile = "options";
    private readonly List<string> _lines = File.Exists(Path.Combine(folder, OptionsFile))
        ? [.. File.ReadAllLines(Path.Combine(folder, OptionsFile))]
        : [];

    /// <summary>The stored port of the page; null before the first installation.</summary>
    public int? Port => int.TryParse(ValueOf("--port"), CultureInfo.InvariantCulture, out var port) ? port : null;

    /// <summary>The stored name for the first start; null for none.</summary>
    public string? Name => ValueOf("--name");

    public bool HasWebhook => ValueOf("--notify-file") is not null;

    /// <summary>The stored broker and login.</summary>
    public MqttOptions ReadBroker()
    {
        var verb = new Command("watch");
        var broker = new BrokerArguments(verb);
        var values = SettingsFile.Read(Path.Combine(folder, SettingsFile.DefaultName));
        return broker.Read(verb.Parse([.. values.Select(static one => $"{one.Key.Option}={one.Value.Text}")]));
    }

    /// <summary>Completes the page's settings with the stored ones. The files stay unless an address is given.</summary>
    public PageSettings Complete(PageSettings page) =>
        page.IsAddressGiven
            ? page
            : page with
            {
                Address = ValueOf("--address") ?? page.Address,
                PasswordFile = page.PasswordFile ?? ValueOf("--page-password-file"),
                CertificateFile = page.CertificateFile ?? ValueOf("--page-cert-file"),
                KeyFile = page.KeyFile ?? ValueOf("--page-key-file"),
            };

    /// <summary>Sets <c>--rebirth</c> for the next <see cref="Write"/>. Null keeps the stored choice.</summary>
    public void SetRebirth(bool? isAllowed) => Set("--rebirth", isAllowed?.ToString() ?? ValueOf("--rebirth"));

    /// <summary>Writes the next content of the folder to another one, which only its owner can enter so far.</summary>
    /// <returns>The files without secrets.</returns>
    public string[] Write(WatchRequest request, string next)
    {
        var client = new JsonObject();
        foreach (var (setting, text) in ClientSetting.Of(request.Mqtt))
        {
            client[setting.Key] = setting.IsFile ? Copy(setting.Option, text, next) : text;
        }

        Set("--name", request.Name);
        Set("--listen", $"{Math.Ceiling(request.Listen.TotalSeconds)}s");
        SetSensors(request.Sensors, next);
        SetPage(request.Page, next);
        SetNotify(request.Notify, next);
        _lines.RemoveAll(line => request.Filters.Count > 0 && line.StartsWith('"'));
        _lines.AddRange(request.Filters.Select(static filter => $"\"{filter}\""));
        return [WriteText(next, SettingsFile.DefaultName, $"{client}"), WriteText(next, OptionsFile, string.Join('\n', _lines))];
    }

    private static string WriteText(string next, string name, string text)
    {
        var path = Path.Combine(next, name);
        DurableFile.Write(path, new(Encoding.UTF8.GetBytes($"{text}\n")));
        return path;
    }

    private void SetSensors(MqttOptions? sensors, string next)
    {
        foreach (var (option, _, given) in SensorBrokerArguments.ValuesOf(sensors))
        {
            var text = sensors is null ? ValueOf(option) : given;
            Set(option, text is not null && option.EndsWith("-file", StringComparison.Ordinal) ? Copy(option, text, next) : text);
        }
    }

    private void SetPage(PageSettings page, string next)
    {
        Set("--port", $"{page.Port}");
        Set("--address", page.Address);
        SetFile("--page-password-file", page.PasswordFile, next);
        SetFile("--page-cert-file", page.CertificateFile, next);
        SetFile("--page-key-file", page.KeyFile, next);
    }

    // The file of the webhook keeps its name, so watch cannot tell that a new address needs another format.
    private void SetNotify(NotifyRequest notify, string next)
    {
        var stored = ValueOf("--notify-file");
        var knownHost = stored is not null && WebhookAddress.TryRead(stored, out var known, out _) ? known.Host : null;
        var format = notify.Address is { } other && other.Host != knownHost ? Webhook.FormatFor(other) : ValueOf("--notify-format");
        SetFile("--notify-file", notify.Address is { } address ? WriteText(next, "notify-file", address.OriginalString) : stored, next);
        SetFile("--heartbeat-file", notify.HeartbeatFile ?? ValueOf("--heartbeat-file"), next);
        Set("--notify-format", notify.Format ?? format);
        Set("--notify-questions", notify.SendsQuestions?.ToString() ?? ValueOf("--notify-questions"));
        Set("--notify-repeat", notify.RepeatAfter ?? ValueOf("--notify-repeat"));
        Set("--page-url", notify.PageUrl ?? ValueOf("--page-url"));
    }

    private void SetFile(string option, string? source, string next) => Set(option, source is null ? null : Copy(option, source, next));

    // Returns the path that the copy will have.
    private string Copy(string option, string source, string next)
    {
        DurableFile.Write(Path.Combine(next, option[2..]), new(File.ReadAllBytes(source)));
        return Path.Combine(folder, option[2..]);
    }

    private string? ValueOf(string option) =>
        _lines.Find(line => line.StartsWith($"{option} ", StringComparison.Ordinal))?[option.Length..].Trim(' ', '"');

    private void Set(string option, string? value)
    {
        _lines.RemoveAll(line => line.StartsWith($"{option} ", StringComparison.Ordinal));
        if (value is not null)
        {
            _lines.Add($"{option} \"{value}\"");
        }
    }
}
