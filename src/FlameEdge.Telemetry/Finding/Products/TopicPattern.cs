using System.IO.Enumeration;

namespace FlameEdge.Telemetry.Finding.Products;

/// <summary>The topics of a product's rule, such as <c>#/tele/{device}/SENSOR</c>.</summary>
/// <remarks>
/// <c>+</c> is one level and <c>#</c> any number, at any place. A level may have <c>*</c> and <c>?</c>, and choices with <c>|</c> between
/// them. It may begin with its meaning: <c>{device}</c>, <c>{field}</c>, <c>{fields}</c> for a field that is the rest of the topic, or
/// <c>{entity}</c> for a device whose name also tells what it measures, or <c>{place}</c>.
/// </remarks>
internal sealed class TopicPattern(string text)
{
    public const string Device = "{device}";
    public const string Entity = "{entity}";
    public const string Field = "{field}";
    public const string Place = "{place}";
    public const string Fields = "{fields}";

    private readonly (string Meaning, string[] Choices)[] _parts =
    [
        .. from level in text.Split('/')
        let end = level.IndexOf('}', StringComparison.Ordinal) + 1
        select (level[..end], level[end..].Split('|')),
    ];

    /// <summary>True if a name fits one of the texts, which may have <c>*</c> and <c>?</c>.</summary>
    public static bool Fits(string[] choices, string name) =>
        Array.Exists(choices, choice => FileSystemName.MatchesSimpleExpression(choice, name, ignoreCase: false));

    /// <summary>The meaning of each level, which is empty for most; null if the topic does not match.</summary>
    public string[]? Match(string[] levels) => Match(levels, 0, 0);

    private string[]? Match(string[] levels, int part, int level)
    {
        if (part == _parts.Length)
        {
            return level == levels.Length ? Array.ConvertAll(levels, static _ => string.Empty) : null;
        }

        var (meaning, choices) = _parts[part];
        if (choices is ["#"])
        {
            if (Match(levels, part + 1, level) is { } without)
            {
                return without;
            }

            var longer = level < levels.Length ? Match(levels, part, level + 1) : null;
            longer?[level] = meaning;
            return longer;
        }

        if (level == levels.Length || !(choices is ["+" or ""] || Fits(choices, levels[level])))
        {
            return null;
        }

        var meanings = Match(levels, part + 1, meaning == Fields ? levels.Length : level + 1);
        meanings?[level] = meaning;
        return meanings;
    }
}
