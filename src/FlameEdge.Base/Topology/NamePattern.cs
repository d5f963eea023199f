namespace FlameEdge.Topology;

/// <summary>Name patterns in which <c>*</c> matches any part of a name.</summary>
internal static class NamePattern
{
    /// <summary>True for a valid pattern: 1 to 36 characters of <c>a-z</c>, <c>0-9</c>, dashes and stars.</summary>
    public static bool IsOne(string pattern) =>
        pattern.Length is > 0 and <= SafeName.MaxLength
        && pattern.All(letter => char.IsAsciiLetterLower(letter) || char.IsAsciiDigit(letter) || letter is '-' or '*');

    /// <summary>
    /// True if <paramref name="name"/> matches the pattern. The time is linear in both lengths, except for backtracking to the last star.
    /// </summary>
    public static bool Matches(string pattern, string name)
    {
        var at = 0;
        var star = -1;
        var resume = 0;
        for (var letter = 0; letter < name.Length; )
        {
            if (at < pattern.Length && pattern[at] == '*')
            {
                star = at++;
                resume = letter;
            }
            else if (at < pattern.Length && pattern[at] == name[letter])
            {
                at = at + 1;
                letter = letter + 1;
            }
            else if (star >= 0)
            {
                at = star + 1;
                letter = ++resume;
            }
            else
            {
                return false;
            }
        }

        return pattern.AsSpan(at).Trim('*').IsEmpty;
    }
}
