using System.Reflection;
using System.Runtime.Loader;
using System.Xml.Linq;

namespace FlameEdge.Reference.Tests.Released;

/// <summary>Loads the assemblies that were built from <c>src</c> in a checkout. Other assemblies are those of this process.</summary>
internal sealed class BuiltCheckout(string root, string configuration) : AssemblyLoadContext
{
    private readonly Dictionary<string, string> _paths = Directory
        .EnumerateDirectories(Path.Combine(root, "src"))
        .SelectMany(folder => Directory.EnumerateFiles(folder, "*.csproj"))
        .ToDictionary(AssemblyNameOf, project => OutputOf(project, configuration), StringComparer.Ordinal);

    /// <summary>The names of the assemblies of all projects.</summary>
    public IEnumerable<string> Names => _paths.Keys;

    /// <summary>The types that a program finds in an assembly: its own public ones, and those that it forwards.</summary>
    public IEnumerable<Type> PublicTypes(string name)
    {
        var assembly = LoadFromAssemblyName(new AssemblyName(name));
        return assembly.GetExportedTypes().Concat(assembly.GetForwardedTypes().Where(type => type.IsVisible));
    }

    // The version is left out, because a release may have used a newer version of a package than this process has.
    protected override Assembly Load(AssemblyName assemblyName)
    {
        var name = assemblyName.Name ?? string.Empty;
        return _paths.TryGetValue(name, out var path) ? LoadFromAssemblyPath(path) : Default.LoadFromAssemblyName(new AssemblyName(name));
    }

    private static string AssemblyNameOf(string project) =>
        XDocument.Load(project).Descendants("AssemblyName").FirstOrDefault()?.Value ?? Path.GetFileNameWithoutExtension(project);

    private static string OutputOf(string project, string configuration) =>
        Path.GetFullPath(Path.Combine(project, "..", "bin", configuration, "net10.0", AssemblyNameOf(project) + ".dll"));
}
