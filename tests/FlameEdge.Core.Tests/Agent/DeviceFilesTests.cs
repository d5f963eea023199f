using System.Text;
using FlameEdge.Agent;
using FlameEdge.Control.Fleet;
using FlameEdge.Diagnostics;
using FlameEdge.Hosting;
using FlameEdge.Models.Loading;
using FlameEdge.Testing;
using FlameEdge.Topology;

namespace FlameEdge.Tests.Agent;

/// <summary>
/// A job names files of a device that are not what it says: the fleet reads what is wrong, the device's log also reads what stands there.
/// </summary>
[Collection(VirtualClock.Alone)]
public sealed class DeviceFilesTests : IAsyncLifetime
{
    private const string Secret = "Canary-5150";
    private readonly AgentBench _bench = new() { Datasets = new FileDatasets(new DatasetLoader()) };
    private readonly TemporaryFolder _home = new();

    public ValueTask InitializeAsync() => ValueTask.CompletedTask;

    public async ValueTask DisposeAsync()
    {
        await _bench.DisposeAsync();
        _home.Dispose();
    }

    [Theory]
    [Trait("group", "all")]
    [InlineData("""{ "name": "d", "path": "notes.txt", "label": "state" }""", "notes.txt: there is no column 'state'", true)]
    [InlineData("""{ "name": "d", "path": "notes.txt.gz", "label": "state" }""", "notes.txt.gz: there is no column 'state'", true)]
    [InlineData(
        """{ "name": "d", "path": "rows.csv", "label": "y", "features": ["x"] }""",
        "rows.csv:2: column 'x': '…' is not a finite number",
        true
    )]
    [InlineData(
        """{ "name": "d", "format": "idx", "path": "notes.txt", "labelsPath": "notes.txt" }""",
        "notes.txt: the file starts with …",
        false
    )]
    [InlineData(
        """{ "name": "d", "path": "link.csv", "label": "y" }""",
        "link.csv: it is outside the gateway's data folder, or a link leads out of it",
        false
    )]
    [InlineData("\"own\"", "own.csv:2: column 'x': '…' is not a finite number", true)]
    public async Task No_message_of_the_agent_holds_what_the_file_holds(string dataset, string told, bool isQuoted)
    {
        WriteFiles();
        var document = await _bench.ServeAsync(dataset: dataset.Replace("\"own\"", """{ "name": "d" }""", StringComparison.Ordinal));
        await _bench.StartAsync();
        await _bench.TaskAsync(1, AgentBench.Job(document, workers: "trainer_0"));

        await _bench.UntilAsync(() => _bench.Is("trainer_0", WorkPhase.Failed), "it has not failed");

        Assert.StartsWith(told, _bench.Report("trainer_0")!.Reason, StringComparison.Ordinal);
        Assert.DoesNotContain(_bench.Board.Posted, notice =>
            Encoding.UTF8.GetString(notice.Json.Span).Contains(Secret, StringComparison.Ordinal)
        );
        Assert.Equal(isQuoted, _bench.Log.Lines.Any(line => line.Contains(Secret, StringComparison.Ordinal)));
    }

    [Fact]
    public async Task A_warning_about_a_line_is_logged_once_with_the_cell_and_published_once_without_it()
    {
        _bench.Roles = StandardRoles.Catalog();
        var rows = Enumerable.Range(0, 100).Select(static row => $"{row},{row % 7},{(row % 2 == 0 ? "ok" : "worn")}");
        await File.WriteAllLinesAsync(_bench.Data["rows.csv"], ["x,z,y", .. rows, $"1,{Secret},ok"], TestContext.Current.CancellationToken);
        var document = await _bench.ServeAsync(
            dataset: """{ "name": "d", "path": "rows.csv", "label": "y", "holdOut": "20%", "standardize": "pooled" }"""
        );
        await _bench.StartAsync();
        await _bench.TaskAsync(1, AgentBench.Job(document));

        await _bench.UntilAsync(() => _bench.Report("trainer_0")?.Phase is WorkPhase.Done or WorkPhase.Failed, "it has not ended");

        Assert.True(_bench.Is("trainer_0", WorkPhase.Done), _bench.Log.ToString());
        await _bench.UntilAsync(() => Published().Any(NamesLine), "nothing is published");
        Assert.Contains(Secret, Assert.Single(_bench.Log.Lines, NamesLine), StringComparison.Ordinal);
        Assert.DoesNotContain(Secret, Assert.Single(Published(), NamesLine), StringComparison.Ordinal);

        IEnumerable<string> Published() => _bench.Board.Posted.Select(static notice => Encoding.UTF8.GetString(notice.Json.Span));
        static bool NamesLine(string text) => text.Contains("rows.csv:102", StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("/var/data", true)]
    [InlineData("/var/data/", true)]
    [InlineData("/var/data/streams", true)]
    [InlineData("/var/database", false)]
    [InlineData("/var", false)]
    public void A_stream_may_have_its_files_in_the_data_folder_itself(string folder, bool isAllowed)
    {
        var access = new DataAccess("/var/data", () => AgentBench.FactsOf(), new Dictionary<string, string>());

        var refusal = Record.Exception(() => access.Resolve(folder));

        Assert.Equal(isAllowed, refusal is null);
        Assert.True(refusal is null or TopologyException);
    }

    [Fact]
    public void Files_are_called_what_the_job_calls_them()
    {
        var access = new DataAccess(
            "/var/data",
            () => AgentBench.FactsOf(),
            new Dictionary<string, string> { ["files/press.csv"] = "/var/jobs/study/files/0a1b2c.csv" }
        );

        Assert.Equal(
            "files/press.csv:7: odd; see north/rows.csv and press.csv",
            access.Named("/var/jobs/study/files/0a1b2c.csv:7: odd; see /var/data/north/rows.csv and 0a1b2c.csv")
        );
    }

    [Fact]
    public void What_a_model_file_of_the_device_holds_stays_there_and_what_the_job_brought_does_not()
    {
        var access = new DataAccess(
            "/var/data",
            () => AgentBench.FactsOf(),
            new Dictionary<string, string> { ["net.onnx"] = "/var/jobs/study/files/0a1b2c.onnx" }
        );
        var fault = new ModelMismatchException($"net.onnx: there is no operator '{Secret}'");

        var log = _bench.Log.CreateLogger("agent");
        Assert.Equal(
            "the model file 'other.onnx' cannot be used in this job; the log of the gateway says why",
            new DataFaults(access, "/var/data/other.onnx", log).ReasonOf(fault)
        );
        Assert.Equal(fault.Message, new DataFaults(access, "/var/jobs/study/files/0a1b2c.onnx", log).ReasonOf(fault));
        Assert.Equal(
            "KeyNotFoundException; the log of the gateway has the details",
            new DataFaults(access, null, log).ReasonOf(new KeyNotFoundException(Secret))
        );
    }

    private void WriteFiles()
    {
        var notes = Encoding.UTF8.GetBytes($"{Secret} is the first line,\nand this is the second\n");
        File.WriteAllBytes(_bench.Data["notes.txt"], notes);
        using (
            var packed = new System.IO.Compression.GZipStream(
                File.Create(_bench.Data["notes.txt.gz"]),
                System.IO.Compression.CompressionLevel.Fastest
            )
        )
        {
            packed.Write(notes);
        }

        File.WriteAllText(_bench.Data["rows.csv"], $"x,y\n{Secret},0\n{Secret},1\n");
        File.Copy(_bench.Data["rows.csv"], _home["own.csv"]);
        File.CreateSymbolicLink(_bench.Data["link.csv"], _home["own.csv"]);
        var own = new DatasetSpec
        {
            Id = new("d"),
            Source = new SourceSpec
            {
                Format = "csv",
                Paths = [_home["own.csv"]],
                Label = "y",
                Features = [new() { Column = "x" }],
            },
        };
        _bench.Facts = _bench.Facts with { Datasets = new Dictionary<DatasetId, DatasetSpec> { [own.Id] = own } };
    }
}
