using FlameEdge.Live.Settings;
using FlameEdge.Telemetry;

namespace FlameEdge.Live.Devices.Captions;

/// <summary>Executes <c>place TEXT</c>, <c>field FIELD name TEXT</c> and <c>field FIELD unit TEXT</c>. No text takes one back.</summary>
internal static class CaptionCommand
{
    /// <summary>Sets the place of devices. Returns null, or the reason why the command is rejected.</summary>
    public static string? Place(string text, List<DeviceCaptions> devices)
    {
        var why = Problem(text, CaptionText.LongestName);
        foreach (var device in why is null ? devices : [])
        {
            device.GivenPlace = text.Length == 0 ? null : text;
        }

        return why;
    }

    /// <summary>Sets the name or the unit of a field. Returns null, or the reason why the command is rejected.</summary>
    /// <param name="words">The words after <c>field</c>. The field and the text may have several.</param>
    /// <param name="names">The dataset's fields and states.</param>
    public static string? Field(string[] words, IReadOnlyList<string> names, List<DeviceCaptions> devices)
    {
        // A field's own name may have the word "unit" too.
        var places = Enumerable.Range(1, Math.Max(0, words.Length - 1)).Where(at => words[at] is "name" or "unit").ToList();
        if (places.Count == 0)
        {
            return "write field FIELD name TEXT, or field FIELD unit TEXT";
        }

        var place = places.FirstOrDefault(at => names.Contains(FieldBefore(at)), places[0]);
        var (name, isUnit, text) = (FieldBefore(place), words[place] == "unit", string.Join(' ', words[(place + 1)..]));
        var why = FixedRules.Missing(name, names, "fields") ?? Problem(text, isUnit ? CaptionText.LongestUnit : CaptionText.LongestName);
        foreach (var device in why is null ? devices : [])
        {
            Set(device, name, isUnit, text.Length == 0 ? null : text);
        }

        return why;

        string FieldBefore(int at) => devices[0].FieldNamed(string.Join(' ', words[..at]));
    }

    /// <summary>Why a name or a unit is refused; null if it is fit or empty.</summary>
    public static string? Problem(string text, int longest) =>
        text.Length == 0 || CaptionText.IsFit(text, longest) ? null : $"write one line of at most {longest} characters";

    private static void Set(DeviceCaptions device, string name, bool isUnit, string? text)
    {
        var given = new Dictionary<string, LiveField>(device.GivenFields?.AsEnumerable() ?? [], StringComparer.Ordinal);
        var known = given.GetValueOrDefault(name) ?? new();
        given[name] = isUnit ? known with { Unit = text } : known with { Name = text };
        device.GivenFields = given.Where(static one => one.Value != new LiveField()).ToDictionary(StringComparer.Ordinal);
    }
}
