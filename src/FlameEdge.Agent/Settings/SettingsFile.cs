using FlameEdge.Diagnostics;
using FlameEdge.Topology.Reading;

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
    /// The named file is missing, or the file has an unknown key or a value that is not a text.
    /// </exception>
    public static IReadOnlyDictionary<ClientSetting, SettingValue> Read(string? named)
    {
        var path = named ?? DefaultName;
        if (named is null && !File.Exists(path))
        {
            return new Dictionary<ClientSetting, SettingValue>();
        }

        var mapping = ReadMapping(path);

        // A job file may also have the default name. Such a file has none of the setting keys, and is ignored.
        return named is null && !mapping.Entries.Any(entry => Find(entry.Key.Text) is not null)
            ? new Dictionary<ClientSetting, SettingValue>()
            : mapping.Entries.Where(entry => !SpecMapping.IsComment(entry.Key.Text)).Select(entry => Read(entry, path)).ToDictionary();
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

    private static KeyValuePair<ClientSetting, SettingValue> Read(SpecEntry entry, string path)
    {
        var key = entry.Key.Text;
        if (Find(key) is not { } setting)
        {
            var nearest = NearestName.Of(key, ClientSetting.All.Select(known => known.Key));
            throw new TopologyException(
                $"{entry.Key.Position}: there is no setting '{key}'"
                    + $"{(nearest is null ? string.Empty : $" (did you mean '{nearest}'?)")}; "
                    + $"use {string.Join(", ", ClientSetting.All.Select(known => known.Key))}"
            );
        }

        if (entry.Value is not SpecScalar { IsNull: false, Text.Length: > 0 } value)
        {
            throw new TopologyException($"{entry.Value.Position}: {key} is {entry.Value.Kind}, but must be a text");
        }

        var text = HomeFolder.Resolve(value.Text);
        return new(
            setting,
            new(setting.IsFile ? Path.GetFullPath(text, Path.GetDirectoryName(Path.GetFullPath(path))!) : text, value.Position.ToString())
        ); // The full path of a file always has a folder, so the directory name is not null.
    }

    private static ClientSetting? Find(string key) => ClientSetting.All.FirstOrDefault(setting => setting.Key == key);
}
