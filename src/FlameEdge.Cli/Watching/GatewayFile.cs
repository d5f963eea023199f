using System.Text;
using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Nodes;
using FlameEdge.Agent.Configuration;
using FlameEdge.Agent.Settings;
using FlameEdge.Cli.Searching;
using FlameEdge.Diagnostics;
using FlameEdge.Files;
using FlameEdge.Mqtt;
using FlameEdge.Topology;

namespace FlameEdge.Cli.Watching;

/// <summary>The <c>agent.json</c> of <c>watch</c>. People may edit it, so each change starts from the file.</summary>
/// <param name="folder">The folder of the file.</param>
/// <param name="mqtt">The broker and the login. They are not in the file, because all commands share them.</param>
/// <param name="kinds">The kinds that the program has registered.</param>
internal sealed class GatewayFile(WatchFolder folder, MqttOptions mqtt, KindCatalog kinds)
{
    private static readonly JsonDocumentOptions s_lenient = new()
    {
        AllowTrailingCommas = true,
        AllowDuplicateProperties = false,
        CommentHandling = JsonCommentHandling.Skip,
    };
    private static readonly JsonSerializerOptions s_plain = new() { Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping };

    public string Path => folder.AgentFile;

    /// <summary>Reads and writes this file, and the others of the folder.</summary>
    public SmallFiles Files { get; init; } = new();

    public bool Exists => Files.Exists(Path);

    /// <summary>True if the folder was moved or copied, and the file still has the path of the state that <c>watch</c> wrote.</summary>
    public bool HasMoved =>
        Exists
        && Files.Read(folder.StatePathFile) is { } path
        && Encoding.UTF8.GetString(path) is var written
        && written != OwnState
        && $"{ReadJson()["state"]}" == written;

    /// <summary>True if the disk has damaged the file, and <see cref="Repair"/> can replace it. Reads use the last good one then.</summary>
    public bool IsDamaged => IsDamage(Files.Read(Path)) && Files.Read(folder.GoodAgentFile) is { } good && !IsDamage(good);

    private byte[] Content => Files.Read(IsDamaged ? folder.GoodAgentFile : Path) ?? [];

    private string Text => TextFile.Decode(Content);

    private string Remedy =>
        Files.Exists(folder.GoodAgentFile)
            ? $"correct it, or go back to the settings of the last start, which are in {folder.GoodAgentFile}"
            : "correct it, or remove it to start anew";

    private string OwnState => System.IO.Path.GetFullPath(folder.State);

    /// <summary>Writes the file for a new agent without datasets.</summary>
    /// <param name="sensors">The sensors' own broker; null for none.</param>
    public void Create(string name, MqttOptions? sensors = null)
    {
        var settings = new JsonObject
        {
            ["name"] = name,
            ["state"] = OwnState,
            ["logLevel"] = "warning",
        };
        if (sensors is not null)
        {
            SetSensorBroker(settings, sensors);
        }

        Write(settings);
        SetState(OwnState);
    }

    /// <summary>Writes the agent's name, and notes if <c>watch</c> has chosen it.</summary>
    public void SetName(GatewayName name)
    {
        Change(settings => settings["name"] = name.Text);
        if (name.IsChosen)
        {
            Files.Write(folder.ChosenNameFile, Encoding.UTF8.GetBytes(name.Text));
        }
    }

    /// <summary>Replaces the address of the sensors' broker and the whole login. Its other keys stay.</summary>
    public void SetSensorBroker(MqttOptions sensors) => Change(settings => SetSensorBroker(settings, sensors));

    /// <summary>Replaces a damaged file by the last good one. Returns a warning; null if the file is not damaged.</summary>
    public string? Repair()
    {
        if (!IsDamaged)
        {
            return null;
        }

        var good = Content;
        Files.Write($"{Path}.damaged", Files.Read(Path) ?? []);
        Files.Write(Path, good);
        return $"{Path} is damaged, so the settings of the last start are used, from {folder.GoodAgentFile}; check the disk";
    }

    /// <summary>Keeps a copy of the present settings, with which the agent runs.</summary>
    public void KeepAsGood() => Files.Write(folder.GoodAgentFile, Content);

    /// <summary>Lets a moved or copied folder use its own state, unless a person has named another one.</summary>
    public void FollowMove()
    {
        if (HasMoved)
        {
            SetState(OwnState);
        }
    }

    /// <summary>Writes the full path of the state, which holds from any current folder.</summary>
    public void SetState(string path)
    {
        Change(settings => settings["state"] = path);
        Files.Write(folder.StatePathFile, Encoding.UTF8.GetBytes(path));
    }

    /// <summary>Reads the agent's configuration from the file, its drop-ins and the broker options.</summary>
    /// <exception cref="TopologyException">The configuration has mistakes.</exception>
    public AgentConfiguration Read()
    {
        var configuration = new ConfigSources
        {
            File = Path,
            Content = Exists ? Content : null,
            Kinds = kinds,
            Environment = [],
            CommandLine = [.. BrokerKeys()],
        }.Read();
        if (configuration.Faults is not { Count: > 0 } faults)
        {
            return configuration;
        }

        var hasChanged = Files.Read(folder.GoodAgentFile) is { } good && !good.AsSpan().SequenceEqual(Content);
        throw new TopologyException(
            string.Join("; ", faults) + (hasChanged ? $"; the last good settings are in {folder.GoodAgentFile}" : null)
        );
    }

    /// <summary>Reads the file alone, without drop-ins.</summary>
    /// <exception cref="TopologyException">The file is not a JSON object.</exception>
    public JsonObject ReadJson()
    {
        try
        {
            return JsonNode.Parse(Text, documentOptions: s_lenient) as JsonObject
                ?? throw new TopologyException($"{Path} must be a JSON object; {Remedy}");
        }
        catch (DecoderFallbackException)
        {
            throw new TopologyException($"{Path} is not a text in UTF-8; save the file as UTF-8");
        }
        catch (JsonException error)
        {
            throw new TopologyException($"{Path} cannot be read: {error.Message.TrimEnd('.')}; {Remedy}");
        }
    }

    /// <summary>Adds items to the ends of lists, such as <c>telemetry</c>.</summary>
    public void Add(IEnumerable<(string List, JsonObject Item)> items) =>
        Change(settings =>
        {
            foreach (var (name, item) in items)
            {
                if (settings[name] is not JsonArray)
                {
                    settings[name] = settings[name] is { } lone ? new JsonArray(lone.DeepClone()) : [];
                }

                settings[name]!.AsArray().Add(item.DeepClone()); // The list exists or was just created, so it is not null.
            }
        });

    /// <summary>Changes the settings. The file stays as it is if they are the same afterwards.</summary>
    public void Change(Action<JsonObject> change)
    {
        var settings = ReadJson();
        var before = TextOf(settings);
        change(settings);
        if (TextOf(settings) == before)
        {
            return;
        }

        if (Text != before)
        {
            // Keep a copy, because rewriting loses the file's comments and layout.
            Files.Write($"{Path}.before", Content);
        }

        Write(settings);
    }

    /// <summary>Makes a change, and restores the file if the agent would refuse the result.</summary>
    /// <exception cref="TopologyException">The changed configuration has mistakes.</exception>
    public void Try(Action change)
    {
        var before = Content;
        try
        {
            change();
            _ = Read();
        }
        catch (TopologyException)
        {
            Files.Write(Path, before);
            throw;
        }
    }

    private static void SetSensorBroker(JsonObject settings, MqttOptions sensors)
    {
        var keys = (settings[SensorBrokerKeys.Name] ??= new JsonObject()).AsObject();
        foreach (var (_, key, text) in SensorBrokerArguments.ValuesOf(sensors))
        {
            settings.Remove($"{SensorBrokerKeys.Name}.{key}");
            keys[key] = text;
            if (text is null)
            {
                keys.Remove(key);
            }
        }
    }

    // A failing card leaves a file empty, or fills a part with zeros or ones. A person's mistake looks different.
    private static bool IsDamage(byte[]? content)
    {
        try
        {
            return content is not null
                && TextFile.Decode(content) is var text
                && (text.Length == 0 || text.Contains('\0', StringComparison.Ordinal));
        }
        catch (DecoderFallbackException)
        {
            return content.AsSpan().ContainsAny((byte)0, (byte)0xFF);
        }
    }

    // One line for each key, and for each item of a list.
    private static string TextOf(JsonObject settings) =>
        $"{{\n{string.Join(",\n", settings.Select(static key => $"  {LineOf(key.Key)}: {LinesOf(key.Value)}"))}\n}}\n";

    private static string LinesOf(JsonNode? value) =>
        value is JsonArray { Count: > 0 } list
            ? $"[\n{string.Join(",\n", list.Select(static item => $"    {LineOf(item)}"))}\n  ]"
            : LineOf(value);

    private static string LineOf(JsonNode? value) =>
        value switch
        {
            JsonObject keys => $"{{ {string.Join(", ", keys.Select(static key => $"{LineOf(key.Key)}: {LineOf(key.Value)}"))} }}",
            JsonArray list => $"[{string.Join(", ", list.Select(LineOf))}]",
            _ => value?.ToJsonString(s_plain) ?? "null",
        };

    private void Write(JsonObject settings) => Files.Write(Path, Encoding.UTF8.GetBytes(TextOf(settings)));

    private IEnumerable<(string Key, string Text, string Place)> BrokerKeys() =>
        from value in ClientSetting.Of(mqtt)
        select (value.Setting.AgentKey, value.Text, value.Setting.Option);
}
