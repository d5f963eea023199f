using System.Globalization;
using FlameEdge.Testing;

namespace FlameEdge.Cli.Tests.Running;

/// <summary>A folder with the tables of three pumps, and a job on them whose sections a test replaces.</summary>
internal sealed class Plant : IDisposable
{
    /// <summary>The start of the job's only dataset, without its closing brace.</summary>
    public const string Pumps = "{ name: pumps, devices: [a, b, c], path: '{device}.csv', label: state";

    /// <summary>A trainer for each table, below one aggregator.</summary>
    public const string Star = """
        topology:
          roles: [{ name: trainer, isDataConsumer: true }, { name: top }]
          channels: [{ name: param, pair: [trainer, top] }]
        """;

    /// <summary>Two experiments side by side.</summary>
    public const string Experiments = """
        topology:
          roles: [{ name: trainer, isDataConsumer: true, datasets: { west: [a], east: [b, c] } }, { name: top }]
          channels: [{ name: param, pair: [trainer, top], groupBy: [west, east] }]
        """;

    /// <summary>The sites and the directory of Canoe.</summary>
    public const string Sites = """
        topology:
          roles: [{ name: site, isDataConsumer: true }, { name: directory }]
          channels:
            - { name: metadata, pair: [site, directory], funcTags: { site: [announce], directory: [collect] } }
            - { name: request, pair: [site, directory], funcTags: { site: [ask], directory: [rank] } }
            - { name: packet, pair: [site, site], funcTags: { site: [exchange] } }
        """;

    /// <summary>A short Canoe job.</summary>
    public const string Canoe = "canoe: { classes: [ok, worn], warmUp: 2, batches: 3 }";

    private static readonly string[] s_sections =
    [
        "job: plant",
        "backend: memory",
        Star,
        $"datasets: [{Pumps}, holdOut: 20% }}]",
        "model: { kind: softmax }",
        "rounds: { count: 2, deadline: 5m }",
    ];

    private readonly TemporaryFolder _folder = new();

    public Plant()
    {
        foreach (var pump in "abc")
        {
            Write($"{pump}.csv", Table(pump));
        }

        WriteJob();
    }

    public string Job => _folder["job.yaml"];

    public string Out => _folder["out"];

    public string this[string name] => _folder[name];

    /// <summary>The text of a table with the columns heat, amps and state. A worn pump is hotter.</summary>
    /// <param name="change">Takes the number and the text of a row, and returns the text to write.</param>
    public static string Table(int seed, Func<int, string, string>? change = null, string header = "heat,amps,state", int rows = 60)
    {
        var random = new Random(seed);
        var lines = Enumerable
            .Range(0, rows)
            .Select(row =>
                string.Create(
                    CultureInfo.InvariantCulture,
                    $"{50 + (12 * (row % 2)) + random.NextDouble():0.00},{9 + random.NextDouble():0.00},{(row % 2 == 0 ? "ok" : "worn")}"
                )
            );
        return string.Join('\n', [header, .. lines.Select((line, row) => change?.Invoke(row, line) ?? line), ""]);
    }

    public void Write(string name, string text)
    {
        Directory.CreateDirectory(Path.GetDirectoryName(_folder[name])!);
        File.WriteAllText(_folder[name], text);
    }

    /// <summary>Writes the job. A section replaces that with the same key, and a key alone removes it.</summary>
    public void WriteJob(params string[] sections)
    {
        var all = s_sections.Where(usual => !sections.Any(section => KeyOf(section) == KeyOf(usual))).Concat(sections);
        Write("job.yaml", string.Join('\n', all.Where(static section => section.Contains(':', StringComparison.Ordinal))));

        static string KeyOf(string section) => section.Split(':')[0];
    }

    /// <summary>Runs the job into <see cref="Out"/>, unless the options name another folder.</summary>
    public Task<Outcome> RunAsync(params string[] options) =>
        Outcome.OfAsync(["run", Job, "--simulate", .. options.Contains("--out") ? options : [.. options, "--out", Out]]);

    /// <summary>Runs the job, which must complete.</summary>
    public async Task<Outcome> CompleteAsync(params string[] options)
    {
        var run = await RunAsync(options);
        Assert.True(run.Code == ExitCode.Ok, run.Error);
        return run;
    }

    /// <summary>The sorted names of all files below a folder, without a run's state.</summary>
    public string[] FilesIn(string folder) =>
        [
            .. Directory
                .EnumerateFiles(_folder[folder], "*", SearchOption.AllDirectories)
                .Select(path => Path.GetRelativePath(_folder[folder], path).Replace('\\', '/'))
                .Where(static name => !name.StartsWith("state/", StringComparison.Ordinal))
                .Order(StringComparer.Ordinal),
        ];

    public void Dispose() => _folder.Dispose();
}
