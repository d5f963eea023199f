using FlameEdge.Rounds;
using FlameEdge.Testing;

namespace FlameEdge.Packages.Tests;

/// <summary>The job of samples/three-machines, copied out of the checkout.</summary>
internal static class MainJob
{
    // Rounds of samples/three-machines/job.yaml.
    private const int Rounds = 20;

    public static async Task RunAsync(UserFolder user, string program, params string[] arguments)
    {
        var sample = Path.Combine(SharedData.RepositoryRoot, "samples", "three-machines");
        foreach (var file in Directory.EnumerateFiles(sample))
        {
            user.Write($"job/{Path.GetFileName(file)}", await File.ReadAllTextAsync(file));
        }

        await UserFolder.RunAsync(program, [.. arguments, "run", user["job"], "--out", user["result"]]);

        var result = JobResult.Read(user["result", "result.json"]);
        Assert.Equal(Rounds, result.Rounds.Count);
        Assert.True(File.Exists(user["result", "predictor.onnx"]));
        Assert.True(File.Exists(user["result", "accuracy.png"]));
        Assert.True(File.Exists(user["result", "confusion.png"]));
    }
}
