using FlameEdge.Agent;
using FlameEdge.Diagnostics;
using FlameEdge.Testing;
using FlameEdge.Topology;

namespace FlameEdge.Tests.Agent;

/// <summary>Which paths a job can give to a user's script on an agent.</summary>
public sealed class AgentLoopsTests : IDisposable
{
    private const string Brought = "state/jobs/own.0123456789ab/files/hash.pkl";
    private readonly TemporaryFolder _folder = new();

    public AgentLoopsTests()
    {
        foreach (var file in new[] { Brought, "state/data/scans/a.png", "state/data/a.db", "elsewhere/secret" })
        {
            Directory.CreateDirectory(Path.GetDirectoryName(_folder[file]) ?? "");
            File.WriteAllText(_folder[file], "");
        }

        File.CreateSymbolicLink(_folder["state/data/file-link"], _folder["elsewhere/secret"]);
        File.CreateSymbolicLink(_folder["state/data/job-link"], _folder[Brought]);
        Directory.CreateSymbolicLink(_folder["state/data/folder-link"], _folder["elsewhere"]);
    }

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData("state/data", "a.db")]
    [InlineData("state/data", "scans")]
    [InlineData("state/data", "")]
    [InlineData("", "elsewhere/secret")]
    public void A_script_gets_files_and_folders_of_the_data_folder(string data, string path) =>
        Assert.Equal(_folder[data, path], PathOf(data, Named(_folder[data, path])));

    [Theory]
    [InlineData("state/data", "files/model.pkl", "no file that came with a job")]
    [InlineData("state/data", "../../elsewhere/secret", "outside this gateway's data folder")]
    [InlineData("state/data", "file-link", "a link leads out of it")]
    [InlineData("state/data", "folder-link", "a link leads out of it")]
    [InlineData("state/data", "job-link", "state folder")]
    [InlineData("state/data", "b.db", "does not exist")]
    [InlineData("state", "jobs/own.0123456789ab/files/hash.pkl", "came with a job")]
    [InlineData("state", "jobs", "state folder")]
    [InlineData("", "", "state folder")]
    public void It_gets_nothing_outside_and_nothing_that_may_have_come_through_the_broker(string data, string path, string reason)
    {
        var error = Assert.ThrowsAny<FlameEdgeException>(() => PathOf(data, Named(_folder[data, path])));

        Assert.Contains(reason, error.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void A_dataset_of_the_owner_may_be_anywhere_but_needs_the_format()
    {
        var own = Named(_folder["elsewhere/secret"]);
        var table = own with
        {
            Source = new() { Format = "csv", Paths = [_folder["state/data/a.db"]] },
        };

        Assert.Equal(_folder["elsewhere/secret"], PathOf("state/data", new() { Id = own.Id }, own));
        Assert.Contains(
            "write format: own",
            Assert.Throws<DatasetException>(() => PathOf("state/data", new() { Id = own.Id }, table)).Message,
            StringComparison.Ordinal
        );
    }

    private static DatasetSpec Named(string path) =>
        new()
        {
            Id = new("scans"),
            Source = new() { Format = "own", Paths = [path] },
        };

    private string? PathOf(string data, DatasetSpec dataset, params DatasetSpec[] onBoard)
    {
        var birth = new FlameEdge.Control.Fleet.AgentBirth
        {
            Agent = "a",
            Incarnation = 1,
            Version = "",
            Hardware = new()
            {
                Architecture = "x64",
                Cores = 1,
                MemoryBytes = 1,
                FreeStorageBytes = 1,
            },
            Limits = new(),
        };
        var facts = new AgentFacts { Birth = birth, Datasets = onBoard.ToDictionary(static one => one.Id) };
        var access = new DataAccess(_folder[data], () => facts, new Dictionary<string, string> { ["files/model.pkl"] = _folder[Brought] });
        return new AgentLoops { StateFolder = _folder["state"] }
            .For(default, new("trainer_0"), access)
            .PathOf(dataset);
    }
}
