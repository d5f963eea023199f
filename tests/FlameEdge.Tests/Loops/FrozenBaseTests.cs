using FlameEdge.Diagnostics;
using FlameEdge.Files;
using FlameEdge.Models.Loops;
using FlameEdge.Parameters.Tensors;
using FlameEdge.Testing;
using static FlameEdge.Tests.Loops.LineFit;

namespace FlameEdge.Tests.Loops;

/// <summary>Runs whose weights have a frozen base and a buffer.</summary>
public class FrozenBaseTests
{
    [Theory]
    [InlineData(Flat)]
    [InlineData(Tree)]
    [InlineData(Hybrid)]
    [InlineData(Ring)]
    public async Task The_base_does_not_travel_and_both_files_are_whole(string topology)
    {
        using var job = new LineFit($"topology={topology}");

        using var result = await job.RunAsync(static (site, _) => new BasedWeights().Loop(site));

        var learned = BasedWeights.In(job.PathOf("out/model.safetensors"));
        Assert.Equal(FedAvg(), learned["w"][1], 1e-6);
        Assert.Equal(new BasedWeights().Arrays["base"], learned["base"]);
        Assert.Equal(learned["base"], BasedWeights.In(job.PathOf("out/start.safetensors"))["base"]);
        Assert.All(result.Record.Rounds, static round => Assert.InRange(round.BytesUp + round.BytesDown, 0, BasedWeights.BaseLength / 10));
    }

    [Fact]
    public async Task The_base_gets_no_noise()
    {
        using var job = new LineFit("privacy={ kind: server, clip: 1, noise: 0.1 }");

        using var result = await job.RunAsync(static (site, _) => new BasedWeights().Loop(site));

        Assert.Equal(new BasedWeights().Arrays["base"], BasedWeights.In(job.PathOf("out/model.safetensors"))["base"]);
    }

    [Fact]
    public async Task A_buffer_is_the_sites_mean_under_an_adaptive_optimizer()
    {
        using var job = new LineFit("optimizer=fedadam");

        using var result = await job.RunAsync(static (site, _) => new BasedWeights().Loop(site));

        Assert.Equal(0.05, BasedWeights.In(job.PathOf("out/model.safetensors"))["spread"][0], 1e-6);
    }

    [Fact]
    public async Task A_site_with_another_base_fails_with_the_remedy_and_that_remedy_works()
    {
        using var job = new LineFit();
        using var mended = new LineFit("model.freeze=base");
        List<BasedWeights> sites = [];

        var error = await Assert.ThrowsAsync<ModelMismatchException>(() =>
            job.RunAsync(static (site, _) => new BasedWeights(RowsOf(site)).Loop(site))
        );
        using var result = await mended.RunAsync(
            (site, _) =>
            {
                lock (sites)
                {
                    sites.Add(new(RowsOf(site)));
                    return sites[^1].Loop(site);
                }
            }
        );

        Assert.EndsWith(
            "has another frozen base than the model file: load the same base in each loop before round 1, "
                + "or name it under model.freeze to send it once. It differs in base",
            error.Message,
            StringComparison.Ordinal
        );
        Assert.Equal([10, 10, 10], sites.Select(static site => site.Arrays["base"][0]));
    }

    [Fact]
    public async Task A_loop_that_changes_its_base_fails_with_the_tensors_name()
    {
        using var job = new LineFit();

        var error = await Assert.ThrowsAsync<UserCodeException>(() =>
            job.RunAsync(static (site, _) => new BasedWeights().Loop(site, static weights => weights.Arrays["base"][^1]++))
        );

        Assert.Matches("has changed a frozen tensor.* It is base$", error.Message);
    }

    [Fact]
    public void A_base_does_not_count_towards_the_limit_on_values()
    {
        using var folder = new TemporaryFolder();
        TensorEntry[] tensors = [new("w", TensorType.Float32, [2]), new("base", TensorType.Float32, [128_256, 4096])];
        SparseWeights.Write(folder["first"], tensors, frozen: """["base"]""");

        using var model = OwnModel.Open(new() { Kind = "own", Path = folder["first"] });

        Assert.Equal(2, model.Layout.Length);
    }

    [Theory]
    [InlineData("""["a"]""", "b")]
    [InlineData("""["a", "unknown", null]""", "b")]
    [InlineData("""["a", "b"]""", "a b")]
    [InlineData("null", "a b")]
    public void A_list_freezes_the_tensors_that_it_names_unless_it_leaves_none(string list, string learned)
    {
        using var folder = new TemporaryFolder();
        SparseWeights.Write(folder["first"], [new("a", TensorType.Float32, [1]), new("b", TensorType.Float32, [1])], list);

        using var model = OwnModel.Open(new() { Kind = "own", Path = folder["first"] });

        Assert.Equal(learned, string.Join(' ', model.Layout.Entries.Select(static entry => entry.Name)));
    }

    [Fact]
    public void The_spare_copy_of_a_new_head_is_sent_once_and_not_compared()
    {
        using var folder = new TemporaryFolder();
        string[] names = ["net.base", "net.head.original_module.weight", "net.head.modules_to_save.default.weight"];
        SparseWeights.Write(
            folder["first"],
            [.. names.Select(static name => new TensorEntry(name, TensorType.Float32, [1]))],
            frozen: """["net.base", "net.head.original_module.weight"]"""
        );

        using var model = OwnModel.Open(new() { Kind = "own", Path = folder["first"] });

        Assert.Equal(names[0], Assert.Single(model.Base.Hashes).Key);
        Assert.Contains(model.Base.Others, entry => entry.Name == names[1]);
        Assert.Equal(names[2], Assert.Single(model.Layout.Entries).Name);
    }

    [Theory]
    [InlineData("")]
    [InlineData("[1]")]
    [InlineData("""{"a":1}""")]
    public void A_damaged_list_is_refused(string list)
    {
        using var folder = new TemporaryFolder();
        SparseWeights.Write(folder["first"], [new("a", TensorType.Float32, [1])], list);

        var error = Assert.Throws<ModelMismatchException>(() => OwnModel.Open(new() { Kind = "own", Path = folder["first"] }));

        Assert.Contains(TensorHeader.FrozenKey, error.Message, StringComparison.Ordinal);
    }

    // The hashes are those of eight and of sixteen zero bytes, from sha256sum. The tests of flameedge.py have the same.
    [Theory]
    [InlineData("F16", "af5570f5a1810b7af78caf4bc70a660f")]
    [InlineData("F64", "af5570f5a1810b7af78caf4bc70a660f")]
    [InlineData("U8", "374708fff7719dd5979ec875d56cd228")]
    public void A_hash_is_that_of_the_values_as_float32_or_int64(string type, string hash)
    {
        using var folder = new TemporaryFolder();
        SparseWeights.Write(folder["first"], [new("a", TensorType.All.Single(known => known.Name == type), [2])]);

        using var file = WeightFiles.Open(folder["first"], DataFolder.Everywhere);

        Assert.Equal(hash, OmittedTensors.HashOf(file, file.Header.Entries[0]));
    }
}
