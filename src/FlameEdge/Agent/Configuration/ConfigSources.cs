using FlameEdge.JobFile.Reading;
using FlameEdge.Topology;

namespace FlameEdge.Agent.Configuration;

/// <summary>The sources of an agent's local configuration.</summary>
internal sealed record ConfigSources
{
    /// <summary>The file; null for the default one.</summary>
    public string? File { get; init; }

    /// <summary>The content of the file; null to read it.</summary>
    public byte[]? Content { get; init; }

    /// <summary>The environment's variables.</summary>
    public required IEnumerable<KeyValuePair<string, string>> Environment { get; init; }

    /// <summary>Keys set on the command line.</summary>
    public IReadOnlyList<(string Key, string Text, string Place)> CommandLine { get; init; } = [];

    /// <summary>The custom kinds that the hosting program adds.</summary>
    public KindCatalog Kinds { get; init; } = new();

    /// <summary>Reads all layers. Invalid content does not throw; it is listed in the configuration's problems.</summary>
    public AgentConfiguration Read()
    {
        var file = Path.GetFullPath(File ?? DefaultPlaces.Here.Config);
        return new AgentConfiguration(
            [
                .. LayersOf(file, mayBeMissing: File is null, Content),
                ConfigLayer.OfEnvironment(Environment),
                ConfigLayer.OfCommandLine(CommandLine),
            ],
            Kinds
        );
    }

    /// <summary>A warning for each file or setting that exists, but that the agent does not use.</summary>
    public IEnumerable<string> UnusedBy(AgentConfiguration configuration)
    {
        var files = DefaultPlaces.Here.UnusedAt(DefaultPlaces.Unix, File is not null, configuration.Values.ContainsKey("state"));
        var hasToolBroker = Environment.Any(static variable => variable is { Key: "FLAMEEDGE_BROKER", Value.Length: > 0 });
        return hasToolBroker && !configuration.Values.ContainsKey("broker.url")
            ? files.Append(
                $"an agent does not read FLAMEEDGE_BROKER, so it takes its default broker {configuration.Settings.Broker.Url}. "
                    + "To name another, add --broker, or set FLAMEEDGE_AGENT_BROKER__URL"
            )
            : files;
    }

    /// <summary>The layers of a file and of the files in its drop-in folder.</summary>
    public static IReadOnlyList<ConfigLayer> LayersOf(string file, bool mayBeMissing = false, byte[]? content = null)
    {
        file = Path.GetFullPath(file);
        var layers = new List<ConfigLayer>();
        if (content is not null || !mayBeMissing || System.IO.File.Exists(file))
        {
            Add("file", file, content);
        }

        var folder = Path.Combine(Path.GetDirectoryName(file) ?? "/", Path.GetFileNameWithoutExtension(file) + ".d");
        foreach (var dropIn in (Directory.Exists(folder) ? Directory.GetFiles(folder, "*.json") : []).Order(StringComparer.Ordinal))
        {
            Add("drop-in", dropIn, given: null);
        }

        return layers;

        void Add(string layer, string path, byte[]? given)
        {
            try
            {
                layers.Add(ConfigLayer.OfJson(layer, path, JsonFile.ToUtf8(given ?? System.IO.File.ReadAllBytes(path))));
            }
            catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
            {
                layers.Add(
                    ConfigLayer.Unreadable(layer, $"{path} cannot be read: {exception.Message.TrimEnd('.')}; check the path and its rights")
                );
            }
        }
    }
}
