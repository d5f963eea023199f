using System.Reflection;
using FlameEdge.Testing;

namespace FlameEdge.Reference.Tests.Released;

/// <summary>Programs that were compiled against a release keep running. Each folder here lists the assemblies of one release.</summary>
public sealed class ReleasedSurfaceTests
{
    private static readonly string s_folder = Path.Combine(SharedData.RepositoryRoot, "tests", "FlameEdge.Reference.Tests", "Released");

    private static readonly BuiltCheckout s_current = new(
        SharedData.RepositoryRoot,
        typeof(ReleasedSurfaceTests).Assembly.GetCustomAttribute<AssemblyConfigurationAttribute>()?.Configuration ?? "Release"
    );

    public static TheoryData<string> Lists =>
        [
            .. Directory
                .EnumerateFiles(s_folder, "*.txt", SearchOption.AllDirectories)
                .Select(path => Path.GetRelativePath(s_folder, path))
                .Order(StringComparer.Ordinal),
        ];

    [Theory]
    [MemberData(nameof(Lists))]
    public void An_assembly_has_everything_that_it_had_in_a_release(string list)
    {
        var current = s_current
            .PublicTypes(Path.GetFileNameWithoutExtension(list))
            .ToDictionary(type => $"{type.FullName}", StringComparer.Ordinal);
        List<string> breaks = [];
        foreach (var (name, released) in SurfaceList.Read(Path.Combine(s_folder, list)))
        {
            var found = current.TryGetValue(name, out var type)
                ? BinarySurface.Breaks(released, BinarySurface.Of(type))
                : ["is neither in this assembly nor forwarded"];
            breaks.AddRange(found.Select(text => $"{name}: {text}"));
        }

        Assert.True(breaks.Count == 0, $"This breaks users of {list}. Keep and forward the old form:\n{string.Join('\n', breaks)}");
    }

    /// <summary>Writes the lists of a new release. <c>./test long released-surface</c> starts it.</summary>
    [Fact(Explicit = true)]
    [Trait("long", "released-surface")]
    public void The_surface_of_a_release_is_listed()
    {
        var checkout = Environment.GetEnvironmentVariable("FLAMEEDGE_RELEASED_BUILD");
        var release = Environment.GetEnvironmentVariable("FLAMEEDGE_RELEASE");
        Assert.SkipWhen(checkout is null || release is null, "./test long released-surface names the release.");

        var built = new BuiltCheckout(checkout, "Release");
        var folder = Directory.CreateDirectory(Path.Combine(s_folder, release));
        foreach (var name in built.Names.Where(name => built.PublicTypes(name).Any()))
        {
            SurfaceList.Write(Path.Combine(folder.FullName, name + ".txt"), built.PublicTypes(name));
        }
    }
}
