using System.Reflection;
using FlameEdge.Testing;

namespace FlameEdge.Packages.Tests;

/// <summary>
/// A folder outside the checkout, as a user has one. Its projects get FlameEdge from a folder of packages, all else from this machine's
/// cache, and nothing from the network.
/// </summary>
internal sealed class UserFolder : IDisposable
{
    // Builds share two cores with all other tests.
    private static readonly TimeSpan s_patience = TimeSpan.FromMinutes(10);
    private static readonly string s_cache = typeof(UserFolder)
        .Assembly.GetCustomAttributes<AssemblyMetadataAttribute>()
        .Single(data => data.Key == "PackageCache")
        .Value!; // The project file sets it.
    private readonly TemporaryFolder _folder = new();

    /// <param name="sources">Folders of packages.</param>
    public UserFolder(params string[] sources)
    {
        Write(
            "nuget.config",
            $"""
            <configuration>
              <config><add key="globalPackagesFolder" value="{_folder["cache"]}" /></config>
              <packageSources><clear />{string.Concat(
                sources.Index().Select(source => $"<add key=\"packages-{source.Index}\" value=\"{source.Item}\" />")
            )}</packageSources>
              <fallbackPackageFolders><clear /><add key="machine" value="{s_cache}" /></fallbackPackageFolders>
            </configuration>
            """
        );

        // All warnings are errors. So is NU1603, which reports that another version was taken than the one asked for.
        Write(
            "Directory.Build.props",
            """
            <Project>
              <PropertyGroup>
                <TreatWarningsAsErrors>true</TreatWarningsAsErrors>
                <CreateSymbolicLinksForCopyLocalIfPossible>true</CreateSymbolicLinksForCopyLocalIfPossible>
              </PropertyGroup>
            </Project>
            """
        );
    }

    public string this[params string[] parts] => _folder[parts];

    public void Dispose() => _folder.Dispose();

    public void Write(string path, string text)
    {
        Directory.CreateDirectory(Path.GetDirectoryName(_folder[path])!); // It has one: the folder itself.
        File.WriteAllText(_folder[path], text);
    }

    /// <summary>Makes a project from a template of the SDK.</summary>
    public Task NewAsync(string template, string project) => DotNetAsync("new", template, "--output", _folder[project], "--no-restore");

    /// <summary>Adds packages to a project, as <c>dotnet add package</c> does.</summary>
    public void Add(string project, string version, params string[] packages)
    {
        var file = Directory.EnumerateFiles(_folder[project], "*.csproj").Single();
        var references = string.Concat(packages.Select(package => $"<PackageReference Include=\"{package}\" Version=\"{version}\" />"));
        File.WriteAllText(
            file,
            File.ReadAllText(file).Replace("</Project>", $"<ItemGroup>{references}</ItemGroup></Project>", StringComparison.Ordinal)
        );
    }

    /// <summary>Makes one solution of all projects, so that one command restores or builds them.</summary>
    public string Solution(IEnumerable<string> projects)
    {
        var files = projects.Select(project =>
            $"<Project Path=\"{project}/{Path.GetFileName(Directory.EnumerateFiles(_folder[project], "*.csproj").Single())}\" />"
        );
        Write("all.slnx", $"<Solution>{string.Concat(files)}</Solution>");
        return _folder["all.slnx"];
    }

    /// <summary>Runs <c>dotnet</c> to success and gives its output.</summary>
    public Task<string> DotNetAsync(params string[] arguments) => RunAsync("dotnet", arguments);

    /// <summary>Runs a program to success and gives its output.</summary>
    public static async Task<string> RunAsync(string program, params string[] arguments)
    {
        var (code, output, error) = await TryAsync(program, arguments);
        Assert.True(code == 0, $"{program} {string.Join(' ', arguments)} ended with {code}:\n{output}{error}");
        return output;
    }

    /// <summary>Runs a program to its end.</summary>
    public static async Task<(int Code, string Output, string Error)> TryAsync(string program, params string[] arguments)
    {
        using var bound = new CancellationTokenSource(s_patience);
        await using var running = RunningProgram.Start(program, arguments, Clean);
        return await running.EndAsync(bound.Token);
    }

    // What this test's own host was started with would change the build, and a cache named there would come before the folder's own.
    private static void Clean(IDictionary<string, string?> environment)
    {
        foreach (
            var name in environment
                .Keys.Where(name => name.StartsWith("MSBUILD", StringComparison.OrdinalIgnoreCase) || name == "NUGET_PACKAGES")
                .ToList()
        )
        {
            environment.Remove(name);
        }

        environment["MSBUILDDISABLENODEREUSE"] = "1";
    }
}
