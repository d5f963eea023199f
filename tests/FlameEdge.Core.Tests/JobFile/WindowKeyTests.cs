using FlameEdge.Data.Loading;
using FlameEdge.Hosting;
using FlameEdge.Testing;
using FlameEdge.Topology;

namespace FlameEdge.Tests.JobFile;

/// <summary><c>ignore</c> and <c>window</c> in a job file.</summary>
public sealed class WindowKeyTests
{
    [Fact]
    public void Names_ranges_and_words_in_any_capitals_are_read()
    {
        var source = SourceOf(
            """  "ignore": ["note", "p08..p10"], "window": { "samples": 64, "step": 16, "features": ["RMS", "envelope"] }"""
        );

        Assert.Equal(["note", "p08", "p09", "p10"], source.Ignore);
        Assert.Equal("64 16 rms envelope", source.Window?.Key);
    }

    [Theory]
    [InlineData(""" "ignore": "a", "features": "b" """, "ignore and features exclude each other")]
    [InlineData(""" "ignore": "p3..p1" """, "must be a rising range")]
    [InlineData(""" "ignore": [""] """, "names of 1 to 200 characters")]
    [InlineData(""" "ignore": "a", "format": "idx", "labelsPath": "l" """, "ignore belongs to files of format csv")]
    [InlineData(""" "window": 256 """, "must be a mapping such as { samples: 256 }")]
    [InlineData(""" "window": { "step": 4 } """, "samples is missing")]
    [InlineData(""" "window": { "samples": 65537 } """, "from 1 to 65536")]
    [InlineData(""" "window": { "samples": 8, "step": 9 } """, "from 1 to 8")]
    [InlineData(""" "window": { "samples": 8, "bands": [1, 2] } """, "unknown key 'bands'")]
    [InlineData(""" "window": { "samples": 31, "features": ["spectrum"] } """, "need at least 32 samples")]
    [InlineData(""" "window": { "samples": 64, "features": ["spektrum"] } """, "did you mean 'spectrum'")]
    [InlineData(""" "window": { "samples": 8, "features": ["rms", "rms"] } """, "each once")]
    [InlineData(""" "window": { "samples": 8, "features": [] } """, "features is empty")]
    [InlineData(""" "window": { "samples": 8 }, "ahead": "1h" """, "ahead and window exclude each other")]
    [InlineData(""" "window": { "samples": 8 }, "lags": "1h" """, "lags and window exclude each other")]
    [InlineData(""" "window": { "samples": 8 }, "features": [{ "category": "kind" }] """, "not the category 'kind'")]
    public void What_cannot_be_is_refused(string keys, string reason)
    {
        var (job, found) = JobTexts.Read(Job(keys));

        Assert.Null(job);
        Assert.Contains(reason, string.Join('\n', found.All), StringComparison.Ordinal);
    }

    [Fact]
    public void Each_setting_makes_other_rows_and_another_run()
    {
        string[] keys =
        [
            """ "scale": 1 """,
            """ "ignore": "a" """,
            """ "ignore": "b" """,
            """ "window": { "samples": 8 } """,
            """ "window": { "samples": 8, "step": 4 } """,
            """ "window": { "samples": 8, "features": "rms" } """,
        ];

        Assert.Distinct(keys.Select(static one => SourceKey.Of(SourceOf(one), static path => path)));
        Assert.Distinct(keys.Select(static one => JobFingerprint.Of(Expansion.Expand(JobTexts.Sound(Job(one))))));
    }

    [Fact]
    public void A_source_without_them_keeps_its_key() =>
        Assert.Equal(
            "7[3:csv1:y-1:1:11:0-1:1:1]1[11:/jobs/d.csv]0[]0[]0[]0[]0[]0[]0[]2[1:03:|||]0[]",
            SourceKey.Of(SourceOf(""" "ignore": [] """), static path => path)
        );

    private static SourceSpec SourceOf(string keys) => JobTexts.Sound(Job(keys)).Datasets[new("d")].Source!;

    private static string Job(string keys) =>
        $$"""
            { "job": "signals", "datasets": [{ "name": "d", "path": "d.csv", "label": "y", {{keys}} }],
              "topology": {
                "roles": [{ "name": "trainer", "isDataConsumer": true }, { "name": "aggregator" }],
                "channels": [{ "name": "c", "pair": ["trainer", "aggregator"] }] } }
            """;
}
