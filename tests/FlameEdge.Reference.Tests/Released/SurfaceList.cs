namespace FlameEdge.Reference.Tests.Released;

/// <summary>The file with the surface of one assembly: the full name of each type, and its facts indented below it.</summary>
internal static class SurfaceList
{
    private const string Indent = "  ";

    public static void Write(string path, IEnumerable<Type> types) =>
        File.WriteAllLines(
            path,
            types
                .OrderBy(type => type.FullName, StringComparer.Ordinal)
                .SelectMany(type => BinarySurface.Of(type).Select(fact => Indent + fact).Prepend($"{type.FullName}"))
        );

    /// <summary>The facts by the full name of their type.</summary>
    public static Dictionary<string, List<string>> Read(string path)
    {
        Dictionary<string, List<string>> types = new(StringComparer.Ordinal);
        List<string> facts = [];
        foreach (var line in File.ReadLines(path))
        {
            if (line.StartsWith(Indent, StringComparison.Ordinal))
            {
                facts.Add(line[Indent.Length..]);
            }
            else
            {
                facts = [];
                types.Add(line, facts);
            }
        }

        return types;
    }
}
