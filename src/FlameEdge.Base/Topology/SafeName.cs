using System.Text;

namespace FlameEdge.Topology;

/// <summary>
/// Names that can be a topic level: 1 to 36 characters of <c>[a-z0-9-]</c>, and not a word that the topic scheme reserves.
/// </summary>
internal static class SafeName
{
    /// <summary>The maximum length of a name, in characters.</summary>
    public const int MaxLength = 36;

    private static readonly string[] s_reservedNames = ["here", "spec", "state", "round", "event"];

    /// <summary>The words that are reserved in topics.</summary>
    public static IReadOnlyList<string> Reserved => s_reservedNames;

    /// <summary>True for a name that can be a topic level as it is.</summary>
    public static bool IsSafe(string name) => HasSafeLetters(name) && !s_reservedNames.AsSpan().Contains(name);

    /// <summary>Converts a text to the nearest safe name; null if nothing is left or the result is reserved.</summary>
    /// <remarks>Letters become lower case. Each run of invalid characters becomes one dash. A long name is cut at a word.</remarks>
    public static string? From(string name)
    {
        if (HasSafeLetters(name) && name[0] != '-' && name[^1] != '-')
        {
            return IsSafe(name) ? name : null;
        }

        var safe = new StringBuilder(Math.Min(name.Length, MaxLength + 1));
        foreach (var letter in name)
        {
            if (char.IsAsciiLetterOrDigit(letter))
            {
                safe.Append(char.ToLowerInvariant(letter));
            }
            else if (safe.Length > 0 && safe[^1] != '-')
            {
                safe.Append('-');
            }

            // One extra character shows whether the cut falls inside a word.
            if (safe.Length > MaxLength)
            {
                break;
            }
        }

        var text = Cut(safe.ToString()).Trim('-');
        return IsSafe(text) ? text : null;
    }

    private static bool HasSafeLetters(string name)
    {
        if (name.Length is 0 or > MaxLength)
        {
            return false;
        }

        foreach (var letter in name)
        {
            if (!char.IsAsciiLetterLower(letter) && !char.IsAsciiDigit(letter) && letter != '-')
            {
                return false;
            }
        }

        return true;
    }

    private static string Cut(string text)
    {
        if (text.Length <= MaxLength)
        {
            return text;
        }

        var word = text.LastIndexOf('-');
        return text[..(word > MaxLength / 2 ? word : MaxLength)];
    }
}
