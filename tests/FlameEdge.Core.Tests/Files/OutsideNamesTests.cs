using FlameEdge.Agent;
using FlameEdge.Collaborative.Stored;
using FlameEdge.Diagnostics;
using FlameEdge.Files;
using FlameEdge.Models.Loading;
using FlameEdge.Testing;
using FlameEdge.Topology;

namespace FlameEdge.Tests.Files;

/// <summary>
/// Every reader of files that are named from outside asks the data folder: each name works for the machine's own user, and is refused in a
/// job.
/// </summary>
public sealed class OutsideNamesTests : IDisposable
{
    private readonly TemporaryFolder _machine = new();

    public OutsideNamesTests()
    {
        Directory.CreateDirectory(_machine["data"]);
        Directory.CreateDirectory(_machine["home"]);
        string[] pixels = [.. Enumerable.Range(0, 64).Select(pixel => $"p{pixel}")];
        File.WriteAllText(
            _machine["home", "digits.csv"],
            $"{string.Join(',', pixels)},label\n{string.Join(',', pixels.Select(_ => "8"))},1\n{string.Join(',', pixels.Select(_ => "16"))},0\n"
        );
        File.WriteAllBytes(_machine["home", "images.idx"], [0, 0, 8, 3, 0, 0, 0, 2, 0, 0, 0, 1, 0, 0, 0, 1, 7, 9]);
        File.WriteAllBytes(_machine["home", "labels.idx"], [0, 0, 8, 1, 0, 0, 0, 2, 0, 1]);
        Directory.CreateSymbolicLink(_machine["data", "link"], _machine["home"]);
    }

    public static TheoryData<string> Sources => ["csv", "idx", "labels", "pool"];

    private DataFolder Data => new(_machine["data"]);

    public void Dispose() => _machine.Dispose();

    [Theory]
    [MemberData(nameof(Sources))]
    public void A_dataset_behind_a_link_is_refused_also_where_the_device_has_read_the_file_itself(string kind)
    {
        var loader = new DatasetLoader();
        var csv = Csv(_machine["data", "link", "digits.csv"]);
        var idx = Idx(_machine["data", "link", "images.idx"]);
        File.Copy(_machine["home", "images.idx"], _machine["data", "images.idx"]);
        File.Copy(_machine["home", "digits.csv"], _machine["data", "digits.csv"]);
        var dataset = kind switch
        {
            "csv" => Dataset(csv),
            "idx" => Dataset(idx),
            "labels" => Dataset(Idx(_machine["data", "images.idx"])),
            _ => Dataset(Csv(_machine["data", "digits.csv"])) with
            {
                Standardize = new StandardizeSpec { Kind = "pooled", Pool = [csv] },
            },
        };

        Assert.Equal(2, loader.Load(dataset).Count);
        Assert.Equal(2, loader.LoadReleased(dataset).Count);

        Assert.Contains(
            "a link leads out of it",
            Assert.Throws<DatasetException>(() => loader.Load(DeclaredFiles.None.Confine(dataset, Data))).Message,
            StringComparison.Ordinal
        );
        Assert.Contains(
            "a link leads out of it",
            Assert.Throws<DatasetException>(() => loader.LoadReleased(DeclaredFiles.None.Confine(dataset, Data))).Message,
            StringComparison.Ordinal
        );
    }

    [Theory]
    [InlineData("base-s1.json.gz", "../home/digits.csv")]
    [InlineData("base-s1.json.gz", "link/digits.csv")]
    [InlineData("base-s1.json.gz", null)]
    [InlineData("../home/base-s1.json.gz", "digits.csv")]
    [InlineData("link/base-s1.json.gz", "digits.csv")]
    public void Names_inside_a_stream_lead_nowhere_else(string shared, string? file)
    {
        // Null stands for an absolute path, which no attribute can hold.
        File.Copy(_machine["home", "digits.csv"], _machine["data", "digits.csv"]);
        StreamFiles.Write(
            _machine["data", shared],
            new StreamBase(
                "digits",
                1,
                [file ?? _machine["home", "digits.csv"]],
                ["0", "1"],
                new([], [0, 1], []),
                new([64, 2]),
                1,
                1,
                1,
                0,
                0,
                [0.1f],
                [new(0, [0, 1], 1, [0, 1], [0, 1])]
            )
        );
        StreamFiles.Write(_machine["data", "W1-s1.json.gz"], new StreamWorkload("digits", "W1", 1, shared, 1, [new(0, [], [0, 1])], null));

        Assert.Equal(2, Open(DataFolder.Everywhere).Classes.Count);

        var refusal = Assert.Throws<DatasetException>(() => Open(Data));
        Assert.Contains("outside the gateway's data folder", refusal.Message, StringComparison.Ordinal);
        Assert.StartsWith(
            $"{_machine["data", "W1-s1.json.gz"]}: a file that this stream names cannot be read",
            refusal.ForOthers,
            StringComparison.Ordinal
        );
        Assert.DoesNotContain(shared, refusal.ForOthers, StringComparison.Ordinal);
        Assert.DoesNotContain("digits.csv", refusal.ForOthers, StringComparison.Ordinal);
    }

    private static DatasetSpec Dataset(SourceSpec source) => new() { Id = new("d"), Source = source };

    private static SourceSpec Csv(string path) =>
        new()
        {
            Format = "csv",
            Paths = [path],
            Label = "label",
        };

    private SourceSpec Idx(string path) =>
        new()
        {
            Format = "idx",
            Paths = [path],
            LabelsPath = _machine["data", "link", "labels.idx"],
        };

    private StoredBatches Open(DataFolder folder) => StoredSites.Open(folder, _machine["data", "W1-s1.json.gz"], _machine["data"], site: 0);
}
