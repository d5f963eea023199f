using FlameEdge.Data.Csv;
using FlameEdge.Telemetry;
using FlameEdge.Telemetry.Finding;

namespace FlameEdge.Live.Playing.Reading.Exports;

/// <summary>The meaning of a long export's columns. A place of -1 means that there is no such column.</summary>
internal sealed class ExportColumns
{
    private const string InfluxField = "_field";

    // Of several columns, the one with the earlier word counts.
    private static readonly string[] s_tags =
        "field tagname tagpath tag series metric variable varname signal parameter pointname point datapoint".Split(' ');
    private static readonly string[] s_entities = "entityid sensor sensorname sensorid".Split(' ');
    private static readonly string[] s_names = [.. s_tags, .. s_entities, .. "measurement channel item itemid tagid key name".Split(' ')];
    private static readonly string[] s_values = "value val varvalue tagvalue floatvalue reading wert messwert".Split(' ');
    private static readonly string[] s_typedValues = ["intvalue", "stringvalue"];
    private static readonly HashSet<string> s_places = Words.Set("site station equipment location line plant room instance");
    private static readonly HashSet<string> s_details = Words.Set(
        "result table start stop quality qualitydetail opcquality validity status unit units tagid id timems dataintegrity qc q statuscode "
            + "intvalue stringvalue datevalue"
    );

    private readonly string[] _names;

    public ExportColumns(IReadOnlyList<string> names, RecordingOptions options)
    {
        _names = [.. names];
        var known = new ColumnNames(names);
        Tag = PlaceOf(_names, s_names);
        Value = ValueOf(_names);
        Quality = PlaceOf(_names, ["quality", "opcquality", "dataintegrity", "qc", "q", "statuscode", "status"]);
        FurtherValues = [.. s_typedValues.Select(word => PlaceOf(_names, [word])).Where(static at => at >= 0)];
        Measurement = Array.IndexOf(_names, "_measurement");
        Label = options.Label is null ? -1 : Array.IndexOf(_names, known.Like(options.Label));
        Entity = IsInflux && options.Device is null ? Array.IndexOf(_names, "entity_id") : -1;
        Devices = options.Device is { } device
            ? [Array.IndexOf(_names, known.Like(device))]
            :
            [
                .. Enumerable
                    .Range(0, _names.Length)
                    .Except([Tag, Value, Label])
                    .Where(at => Entity < 0 && !options.HasOneDevice && MayNameDevices(_names[at])),
            ];
    }

    public int Tag { get; }

    public int Value { get; }

    public int Quality { get; }

    /// <summary>The columns that hold the value if <see cref="Value"/> is empty, in a table with a column for each type.</summary>
    public IReadOnlyList<int> FurtherValues { get; }

    /// <summary>InfluxDB's group of fields.</summary>
    public int Measurement { get; }

    /// <summary>The entity, in what Home Assistant has stored in InfluxDB.</summary>
    public int Entity { get; }

    /// <summary>The label, if it is a column and not a tag.</summary>
    public int Label { get; }

    /// <summary>The columns that may tell devices apart.</summary>
    public IReadOnlyList<int> Devices { get; }

    /// <summary>True if each tag is a sensor of its own, and not a part of a machine.</summary>
    public bool HasEntities =>
        Entity >= 0 || (Devices.Count == 0 && s_entities.Contains(WordOf(_names[Tag]), StringComparer.OrdinalIgnoreCase));

    /// <summary>The column of the time that InfluxDB or Home Assistant writes; null in other exports.</summary>
    public string? Time => Array.Find(_names, static name => name is "_time" or "last_changed");

    /// <summary>True if a value is known to last until the next one.</summary>
    public bool HasOnlyChanges => Entity >= 0 || Time == "last_changed";

    /// <summary>The columns without a known meaning.</summary>
    public IEnumerable<string> Others =>
        Enumerable
            .Range(0, _names.Length)
            .Except([Tag, Value, Measurement, Entity, Label, .. Devices])
            .Select(at => _names[at])
            .Where(static name => !s_details.Contains(WordOf(name)));

    private bool IsInflux => _names[Tag] == InfluxField;

    /// <summary>True if the cells name a column of tags and one of values. A row has a time, which starts with a digit.</summary>
    public static bool IsHeader(string[] cells) =>
        cells.Length > 2
        && !Array.Exists(cells, static cell => cell is [>= '0' and <= '9', ..])
        && ValueOf(cells) >= 0
        && PlaceOf(cells, s_names) >= 0;

    /// <summary>True if the options use the file's own columns, so that it must be read as it is.</summary>
    public bool AreUsedBy(RecordingOptions options) =>
        Label == Value
        || Label == Tag
        || (Label >= 0 && HasEntities)
        || Devices.Any(at => at == Tag || at < 0)
        || options.Fields.Any(new ColumnNames(_names).Has);

    private static int ValueOf(string[] names) =>
        PlaceOf(names, s_values) is >= 0 and var at ? at
        : PlaceOf(names, ["entityid"]) >= 0 ? PlaceOf(names, ["state"])
        : -1;

    private static int PlaceOf(string[] names, string[] words)
    {
        var own = Array.ConvertAll(names, WordOf);
        return words
            .Select(word => Array.FindIndex(own, name => name.Equals(word, StringComparison.OrdinalIgnoreCase)))
            .FirstOrDefault(static at => at >= 0, -1);
    }

    // A unit may follow in brackets.
    public static string WordOf(string name) =>
        string.Concat(name.TakeWhile(static next => next is not ('(' or '[')).Where(char.IsLetterOrDigit));

    private bool MayNameDevices(string name) =>
        DeviceKeys.IsKey(name)
        || s_places.Contains(name)
        || (IsInflux && name is not (['_', ..] or "result" or "table") && !StateNames.IsCondition(name));
}
