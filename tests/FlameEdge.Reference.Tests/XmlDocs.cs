using System.Collections.Concurrent;
using System.Reflection;
using System.Text;
using System.Text.RegularExpressions;
using System.Xml.Linq;

namespace FlameEdge.Reference.Tests;

/// <summary>The XML documentation that the compiler writes beside each assembly, as Markdown.</summary>
/// <param name="nameOf">How a mentioned member is written; its documentation id is given.</param>
internal sealed partial class XmlDocs(Func<string, string> nameOf)
{
    private static readonly ConcurrentDictionary<Assembly, Dictionary<string, XElement>> s_files = new();

    /// <summary>The summary of a type.</summary>
    public string Summary(Type type) => Text(Find(type.Assembly, $"T:{XmlIds.Of(type)}")?.Element("summary"));

    /// <summary>The summary of a property or field; for a property of a record's head, what the record says of the parameter.</summary>
    public string Summary(MemberInfo member)
    {
        var type = member.DeclaringType!; // A member stands in a type.
        return Text(
            Find(type.Assembly, XmlIds.Of(member))?.Element("summary")
                ?? Find(type.Assembly, $"T:{XmlIds.Of(type)}")
                    ?.Elements("param")
                    .FirstOrDefault(parameter => parameter.Attribute("name")?.Value == member.Name)
        );
    }

    private static XElement? Find(Assembly assembly, string id) => s_files.GetOrAdd(assembly, Read).GetValueOrDefault(id);

    private static Dictionary<string, XElement> Read(Assembly assembly) =>
        XDocument
            .Load(Path.ChangeExtension(assembly.Location, ".xml"), LoadOptions.PreserveWhitespace)
            .Descendants("member")
            .ToDictionary(member => member.Attribute("name")!.Value, StringComparer.Ordinal); // The compiler names each.

    private string Text(XElement? element)
    {
        if (element is null)
        {
            return string.Empty;
        }

        var text = new StringBuilder();
        foreach (var node in element.Nodes())
        {
            text.Append(
                node switch
                {
                    XText plain => plain.Value,
                    XElement { Name.LocalName: "c" or "code" } code => $"`{code.Value}`",
                    XElement { Name.LocalName: "see" } link when link.Attribute("cref") is { } cref => nameOf(cref.Value),
                    XElement { Name.LocalName: "see" or "paramref" or "typeparamref" } word =>
                        $"`{(word.Attribute("langword") ?? word.Attribute("name") ?? word.Attribute("href"))?.Value}`",
                    XElement other => Text(other),
                    _ => string.Empty,
                }
            );
        }

        return Blanks().Replace(text.ToString(), " ").Trim();
    }

    [GeneratedRegex(@"\s+", RegexOptions.None, 60_000)]
    private static partial Regex Blanks();
}
