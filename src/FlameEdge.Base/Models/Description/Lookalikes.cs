using System.Globalization;
using System.Text;

namespace FlameEdge.Models.Description;

/// <summary>
/// Finds different names that look the same to people: <c>normal</c> and <c>normal.</c>, <c>worn bearing</c> and <c>worn_bearing</c>.
/// </summary>
internal static class Lookalikes
{
    /// <summary>A warning for each group of such names. <see cref="Spellings"/> handles names that differ only in case.</summary>
    /// <param name="what">The kind of name, for messages: <c>class</c> or <c>column</c>.</param>
    /// <param name="names">Each name with a file that has it.</param>
    public static IEnumerable<string> Of(string what, IReadOnlyList<(string File, string Name)> names)
    {
        foreach (
            var alike in names
                .DistinctBy(use => use.Name, StringComparer.OrdinalIgnoreCase)
                .GroupBy(use => Core(use.Name), StringComparer.OrdinalIgnoreCase)
        )
        {
            if (alike.Count() > 1 && alike.Key.Length > 0)
            {
                var files = alike
                    .GroupBy(use => use.File, StringComparer.Ordinal)
                    .Select(file => $"{file.Key} has {string.Join(" and ", file.Select(use => $"'{use.Name}'"))}");
                yield return $"{string.Join(", ", files)}: they count as {alike.Count()} different {what} names. Write one spelling if they mean the same.";
            }
        }
    }

    // Reduces a name to plain letters and digits. Separators after digits stay, because 1-2 and 12 are different names. A sign at either
    // end also stays, as in A-.
    private static string Core(string name)
    {
        var text = name.TrimEnd('.', ',', ';', ':', '!');
        var core = new StringBuilder(text.Length);
        for (var at = 0; at < text.Length; at++)
        {
            var character = NumberText.WithoutWide(text[at]);
            if (at > 0 && at < text.Length - 1 && (character is '_' or '-' || char.IsWhiteSpace(character)))
            {
                core.Append(char.IsDigit(text[at - 1]) ? " " : string.Empty);
            }
            else if (char.GetUnicodeCategory(character) != UnicodeCategory.Format)
            {
                core.Append(character);
            }
        }

        return core.ToString();
    }
}
