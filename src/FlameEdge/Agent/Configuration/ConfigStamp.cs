using System.Globalization;
using System.Text;
using FlameEdge.JobFile.Reading;
using FlameEdge.Topology;

namespace FlameEdge.Agent.Configuration;

/// <summary>
/// The number that <c>fleet config</c> adds to a text, so that an agent recognises an older one from a restored broker. It is a comment.
/// </summary>
internal static class ConfigStamp
{
    public const string Key = "//posted";

    /// <summary>The text's number; null if it has none.</summary>
    public static long? Of(ReadOnlyMemory<byte> json) =>
        Read(json)?[Key] is SpecScalar stamp
        && long.TryParse(stamp.Text, NumberStyles.None, CultureInfo.InvariantCulture, out var number)
        && number < Control.Fleet.NoticeValues.Largest
            ? number
            : null;

    /// <summary>The text with another number, or with none.</summary>
    public static byte[] With(ReadOnlyMemory<byte> json, long? number)
    {
        if (Read(json) is not { } root || (number is null && root[Key] is null))
        {
            return json.ToArray();
        }

        SpecEntry[] stamp = number is null ? [] : [new(new(default, Key), new SpecScalar(default, $"{number}"))];
        return Encoding.UTF8.GetBytes(
            ConfigText.Json(new SpecMapping(default, root.Entries.Where(static entry => entry.Key.Text != Key).Concat(stamp)))
        );
    }

    private static SpecMapping? Read(ReadOnlyMemory<byte> json) =>
        json.IsEmpty ? null : JsonSpecReader.Read(json.Span, "config", new()) as SpecMapping;
}
