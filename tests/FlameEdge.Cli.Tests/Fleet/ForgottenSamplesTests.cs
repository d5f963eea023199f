using System.Text;
using FlameEdge.Testing;
using FlameEdge.Testing.Samples;

namespace FlameEdge.Cli.Tests.Fleet;

/// <summary>Gateways keep no copies of pictures, sound or raw samples. So the version that knows the fault must stay.</summary>
[Trait("group", "broker")]
public sealed class ForgottenSamplesTests(TestFleet fleet) : IClassFixture<TestFleet>
{
    private static readonly string[] s_states = ["ok", "worn", "broken"];

    [Theory]
    [InlineData("pictures", "path: pictures, format: images")]
    [InlineData("sound", "path: sound, format: wav, window: { samples: 64 }")]
    [InlineData("samples", "path: samples.csv, label: state, window: { samples: 8, features: samples }")]
    public async Task A_version_without_the_fault_does_not_replace_the_one_with_it(string name, string dataset)
    {
        var job = $$"""
            job: {{name}}
            topology:
              roles: [{ name: trainer, isDataConsumer: true }, { name: aggregator }]
              channels: [{ name: param, pair: [trainer, aggregator] }]
            datasets: [{ name: all, agents: edge-1, {{dataset}} }]
            model: { kind: softmax }
            rounds: { count: 1, deadline: 10m }
            fleet: { repeat: 30d }
            """;
        await File.WriteAllTextAsync(fleet.PathOf("job.yaml"), job, TestContext.Current.CancellationToken);

        await LearnAsync(name, s_states, "current");
        var shown = await LearnAsync(name, s_states[..2], "refused");

        Assert.Equal(["refused", "current"], StatesIn(shown, name));
        Assert.Contains("no row of 'broken'", shown, StringComparison.Ordinal);
        await fleet.RunAsync("job", "delete", name);
    }

    // The newest version comes first.
    private static IEnumerable<string> StatesIn(string shown, string job) =>
        from line in shown.Split('\n')
        let words = line.Split(' ', StringSplitOptions.RemoveEmptyEntries)
        where words is [var version, _, ..] && version.StartsWith($"{job}@", StringComparison.Ordinal)
        select words[1];

    // Returns the output of 'job show' once a version has the state.
    private async Task<string> LearnAsync(string name, string[] states, string state)
    {
        Array.ForEach(Directory.GetDirectories(fleet.PathOf("data")), static folder => Directory.Delete(folder, recursive: true));
        var table = new StringBuilder("x,state\n");
        foreach (var (level, label) in states.Index())
        {
            for (var file = 0; file < 8; file++)
            {
                byte[] line = [.. Enumerable.Range(0, 64).Select(at => (byte)((70 * level) + (at * (file + 1) % 17)))];
                Write($"pictures/{label}/{file}.png", PictureBytes.Grey([.. line.Chunk(8)]));
                Write($"sound/{label}/{file}.wav", new WavBytes().Of(line.Select(static sample => sample / 256.0)));
                table.AppendJoin("", line.Select(sample => $"{sample},{label}\n"));
            }
        }

        Write("samples.csv", Encoding.UTF8.GetBytes(table.ToString()));
        await fleet.RunAsync("job", "submit", fleet.PathOf("job.yaml"));
        return await Eventually.ValueAsync(
            async () => (await Outcome.OfAsync("job", "show", name, "--broker", fleet.Url)).Output,
            shown => StatesIn(shown, name).Contains(state)
        );
    }

    private void Write(string name, byte[] content)
    {
        var path = Path.Join(fleet.PathOf("data"), name);
        Directory.CreateDirectory(Path.GetDirectoryName(path)!);
        File.WriteAllBytes(path, content);
    }
}
