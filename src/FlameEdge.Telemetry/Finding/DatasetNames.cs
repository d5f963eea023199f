using FlameEdge.Topology;

namespace FlameEdge.Telemetry.Finding;

/// <summary>Finds names for a dataset.</summary>
internal static class DatasetNames
{
    // Room for a dash and a number.
    private const int LongestStart = SafeName.MaxLength - 6;

    /// <summary>An endless sequence of valid dataset names, the best first.</summary>
    public static IEnumerable<string> Of(DatasetDraft draft, IReadOnlyList<string> devices)
    {
        string[] wished = draft is { Profile: null, Settings.Name: [_, ..] own } ? [own] : [];
        var names = wished.Concat(Wanted(draft, devices)).Select(SafeName.From).OfType<string>().Distinct(StringComparer.Ordinal).ToList();
        var start = names[0][..Math.Min(names[0].Length, LongestStart)].TrimEnd('-');
        return names.Concat(Enumerable.Range(2, int.MaxValue - 2).Select(number => $"{start}-{number}"));
    }

    private static IEnumerable<string> Wanted(DatasetDraft draft, IReadOnlyList<string> devices)
    {
        var settings = draft.Settings;
        if (settings is { HasOnlyStates: true, States: [var state, ..] })
        {
            var longer = $"{TopicWords.StemOf(devices) ?? devices[0]}-{state}";
            return draft.Product is { } known && settings.States.Count > 1
                ? [$"{known.Name}-states"]
                : [StateNames.IsCondition(state) ? longer : state, longer, "states"];
        }

        var levels = draft.Filters[0].Split('/');
        var fixedLevels = levels
            .Where((level, at) => TopicWords.IsName(level) && !settings.DeviceLevels.Contains(at) && !settings.Topics.ContainsKey(level))
            .Reverse();
        var ofProfile =
            draft.Profile is { } profile ? new[] { $"{profile.Telemetry["name"]}", profile.Name }
            : draft.Product is { } product
                ?
                [
                    product.Name,
                    $"{product.Name}-{settings.DevicesIn ?? fixedLevels.FirstOrDefault(level => level != product.Name, "more")}",
                ]
            : [];
        var alone = devices.Count == 1 ? devices : [];
        ofProfile = draft.Product?.Rule.Alone == true ? [.. alone, .. ofProfile] : ofProfile;
        if (TopicWords.StemOf(devices) is { } stem && SafeName.From(stem) is not null)
        {
            var longer = ofProfile.TakeLast(1).Concat(fixedLevels).Select(name => $"{stem}-{name}");
            return [stem, .. alone.Where(levels.Contains), .. longer, .. alone];
        }

        string[] found = [.. ofProfile, .. fixedLevels.OrderBy(static level => level.Any(char.IsAsciiDigit)).Take(1), .. alone];
        var field = settings.ReadFields.First();
        var others = fixedLevels.Skip(1).Append(field).Select(name => $"{found.FirstOrDefault()}-{name}");
        return Array.Exists(found, static name => SafeName.From(name) is not null) ? [.. found, .. others] : [field, "sensors"];
    }
}
