using FlameEdge.Testing;

namespace FlameEdge.Packages.Tests;

/// <summary>
/// Projects that have packages of 0.1.0, in which <c>FlameEdge</c> was the core. ./test long packages runs them: they build the released
/// version first.
/// </summary>
public sealed class FormerVersionTests(PackedFolder packed) : IDisposable
{
    private const string Released = "0.1.0";
    private const string Commit = "6f28c15";
    private readonly TemporaryFolder _released = new();

    public void Dispose() => _released.Dispose();

    [Fact(Explicit = true)]
    public async Task Who_raises_one_package_gets_the_newer_core_or_a_clear_refusal()
    {
        await UserFolder.RunAsync("git", "clone", "--quiet", new Uri(SharedData.RepositoryRoot).AbsoluteUri, _released["clone"]);
        await UserFolder.RunAsync("git", "-C", _released["clone"], "checkout", "--quiet", Commit);
        foreach (var project in (string[])["FlameEdge", "FlameEdge.Mqtt"])
        {
            await UserFolder.RunAsync(
                "dotnet",
                "pack",
                _released["clone", "src", project],
                "-o",
                _released["packages"],
                "-nodeReuse:false",
                "-p:RunAnalyzers=false"
            );
        }

        using var user = new UserFolder(packed.Path, _released["packages"]);
        await user.NewAsync("console", "others");
        user.Add("others", Released, "FlameEdge");
        user.Add("others", packed.Version, "FlameEdge.Mqtt");
        user.Write(
            "others/Program.cs",
            """Console.WriteLine(typeof(FlameEdge.Topology.JobPlan).Assembly.GetName().Version > new Version(0, 1, 0, 0));"""
        );
        await user.DotNetAsync("build", user["others"], "-nodeReuse:false");
        Assert.Equal("True\n", await user.DotNetAsync(user["others", "bin", "Debug", "net10.0", "others.dll"]));

        await user.NewAsync("console", "alone");
        user.Add("alone", packed.Version, "FlameEdge");
        user.Add("alone", Released, "FlameEdge.Mqtt");
        var (code, output, _) = await UserFolder.TryAsync("dotnet", "restore", user["alone"], "-nodeReuse:false");
        Assert.NotEqual(0, code);
        Assert.Contains("NU1605", output, StringComparison.Ordinal);
    }
}
