using FlameEdge.Diagnostics;
using FlameEdge.JobFile.Reading;
using FlameEdge.Topology;

namespace FlameEdge.Agent.Settings;

/// <summary>
/// Reads a small JSON file with the options that every broker command needs: <c>{ "broker": "mqtts://host:8883", "name": "desk" }</c>.
/// </summary>
internal static class SettingsFile
{
    /// <summary>The file that is read by default, if it exists.</summary>
    public const string DefaultName = "flame-edge.json";

    /// <summary>The file that <c>service install</c> writes.</summary>
    public const string OfService = $"/etc/flame-edge-watch/{DefaultName}";

    /// <summary>Reads the values, each with its position.</summary>
    /// <param name="named">The file that the user named; null for the default file in the current folder, if it exists.</param>
    /// <exception cref="TopologyException">
    /// The named file is missing, or the file has an unknown key or a wrong value.
    /// </exception>
    public static IReadOnlyDictionary<ClientSetting, SettingValue> Read(string? named)
    {
        var path = named ?? DefaultName;
        if (named is null && !File.Exists(path))
        {
            return new Dictionary<ClientSetting, SettingValue>();
        }

        var mapping = ReadMapping(path);
        string[] keys = [.. ClientSetting.All.Select(static setting => setting.Key)];
        var values = new Dictionary<ClientSetting, SettingValue>();

        // A job file may also have the default name. Such a file has none of the setting keys, and is ignored.
        if (named is null && !Array.Exists(keys, key => mapping[key] is not null))
        {
            return values;
        }

        var fields = new Fields(mapping, string.Empty, keys, new());
        foreach (var setting in ClientSetting.All)
        {
            if (fields.Given(setting.Key) is { } value && TextOf(value) is { } text)
            {
                var folder = Path.GetDirectoryName(Path.GetFullPath(path)) ?? "/";
                values[setting] = new(setting.IsFile ? Path.GetFullPath(text, folder) : text, value.Node.Position.ToString());
            }
        }

        return fields.Problems.IsEmpty ? values : throw new TopologyException(string.Join("; ", fields.Problems.All));
    }

    private static SpecMapping ReadMapping(string path)
    {
        var found = new SpecProblems();
        try
        {
            var root = JsonSpecReader.Read(JsonFile.ReadUtf8(path), path, found);
            return !found.IsEmpty
                ? throw new TopologyException(found.All[0].ToString())
                : root as SpecMapping
                    ?? throw new TopologyException(
                        $"{path}: the settings must be a JSON object; write {{ \"broker\": \"mqtts://host:8883\" }}"
                    );
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            throw new TopologyException(
                $"the settings file {path} cannot be read: {exception.Message.TrimEnd('.')}; check its path (--config, FLAMEEDGE_CONFIG) and its rights",
                exception
            );
        }
    }

    private static string? TextOf(FieldValue value) =>
        value.Key switch
        {
            "cluster" => value.Flag()?.ToString().ToLowerInvariant(),
            "protocol" => value.OneOf(["auto", "5", "3.1.1"]),
            _ => value.Text(isFit: static text => text.Length > 0) is { } text ? HomeFolder.Resolve(text) : null,
        };
}
