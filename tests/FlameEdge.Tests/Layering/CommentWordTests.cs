using System.Text.RegularExpressions;
using FlameEdge.Testing;

namespace FlameEdge.Tests.Layering;

/// <summary>Comments name who does what, in the field's words.</summary>
public sealed class CommentWordTests
{
    private const string VagueWord = @"^((no|some|every|any)body|whoever|told|tells?|says?|said|hears?|heard|stands?|stood)$";

    [Fact]
    public void Fewer_than_one_word_in_a_thousand_is_vague()
    {
        var isVague = new Regex(VagueWord, RegexOptions.IgnoreCase | RegexOptions.ExplicitCapture, SourceTree.RegexBound);
        var words = SourceTree
            .Files(Path.Combine(SourceTree.Root, "src"), "*.cs")
            .SelectMany(File.ReadLines)
            .Where(static line => line.TrimStart().StartsWith("//", StringComparison.Ordinal))
            .Select(static line => Regex.Replace(line, "<[^>]*>", " ", RegexOptions.None, SourceTree.RegexBound))
            .SelectMany(static line => line.Split([' ', '/', '.', ',', ':', ';'], StringSplitOptions.RemoveEmptyEntries))
            .ToList();

        var vague = words.Count(isVague.IsMatch);

        Assert.True(vague * 1000 < words.Count, $"{vague} of {words.Count} words match {VagueWord}");
    }
}
