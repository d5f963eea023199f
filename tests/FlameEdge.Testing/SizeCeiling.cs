using System.Text.Json.Nodes;
using Xunit;

namespace FlameEdge.Testing;

/// <summary>The one limit for the size of our programs.</summary>
public static class SizeCeiling
{
    /// <summary>Half the memory limit of the smallest gateway. A program that is loaded whole leaves the other half for learning.</summary>
    public static long Bytes =>
        Directory
            .EnumerateFiles(Path.Combine(SharedData.RepositoryRoot, "firmware-profiles"), "profile.json", SearchOption.AllDirectories)
            .Select(static path => (long?)JsonNode.Parse(File.ReadAllText(path))?["memoryLimitBytes"])
            .OfType<long>()
            .Min() / 2;

    /// <summary>Checks the size of a program with its libraries, and writes a line that <c>./test</c> prints.</summary>
    public static void Check(string name, long bytes)
    {
        TestContext.Current.TestOutputHelper?.WriteLine($"Size of {name}: {bytes / 1e6:0.0} of at most {Bytes / 1e6:0} MB");
        Assert.InRange(bytes, 1, Bytes);
    }
}
