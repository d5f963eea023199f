using FlameEdge.Collaborative;
using FlameEdge.Collaborative.Networks;
using FlameEdge.Diagnostics;
using FlameEdge.Models.Modules;
using FlameEdge.Onnx;
using FlameEdge.Onnx.Predicting;
using FlameEdge.Onnx.Predicting.Modules;
using FlameEdge.Onnx.Predicting.Sites;
using FlameEdge.Onnx.Tests.Predicting;
using FlameEdge.Testing;
using FlameEdge.Testing.Models;
using FlameEdge.Topology;
using FlameEdge.Torch.Tests.Predicting;
using static TorchSharp.torch;

namespace FlameEdge.Torch.Tests.Collaborative;

/// <summary>The files of sites that Torch trains.</summary>
public sealed class SiteFileTests
{
    private const string ModuleJob = """
        job: presses
        topology:
          roles: [{ name: site, isDataConsumer: true }]
          channels:
            - { name: metadata, pair: [site, site], funcTags: { site: [announce] } }
            - { name: packet, pair: [site, site], funcTags: { site: [exchange] } }
        datasets: [{ name: presses, devices: [a, b], path: "{device}.csv", label: State, standardize: pooled }]
        model: { kind: torch, module: net }
        training: { batchSize: 16 }
        canoe: { classes: [ok, hot, worn] }
        """;

    private static readonly ModelOrigin s_origin = new("waves", 1, "00");

    [Theory]
    [InlineData("cnn", false)]
    [InlineData("cnn", true)]
    [InlineData("lenet", false)]
    [InlineData("lenet", true)]
    public void A_declared_model_becomes_a_file_that_answers_as_the_site(string kind, bool isFinished)
    {
        var spec = kind == "cnn" ? new ModelSpec { Kind = kind } : TestModels.LeNet;
        int[] shape = kind == "cnn" ? [1, 32] : [1, 12, 12];
        using var sites = new HelpedSites(shape)
        {
            Settings = kind == "cnn" ? CanoeTerms.SettingsForPatches(new CanoeSpec()) : new(),
            Borrowed = 1,
        };
        var site = sites.Target(ISiteModel () =>
            kind == "cnn" ? sites.Own(new TorchEngine(), spec) : SiteModels.Of("torch", spec, shape, 4)
        );

        if (isFinished)
        {
            site.Finish();
        }

        var network = SiteGraph.Of(site, shape, () => (OnnxTrainer)new OnnxEngine().Open(spec, shape, 4, new()));

        sites.AssertAnswersAlike(site, PredictorModel.Of(network, sites.Description, LossKind.CrossEntropy, s_origin));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void A_site_with_a_module_becomes_a_file_that_answers_with_its_last_layer_and_its_patch(bool isComputed)
    {
        using var sites = new HelpedSites(12) { Settings = CanoeTerms.SettingsForPatches(new CanoeSpec()) };
        var (engine, spec) = (Presses.Engine(), new ModelSpec { Kind = "torch", Module = "net" });
        var helper = sites.Open("helper", () => sites.Own(engine, spec));
        var site = sites.Open("target", () => sites.Own(engine, spec));
        sites.Learn(helper, classes: 4, batches: 60);
        sites.Learn(site, classes: 2, batches: 20);
        site.Finish();
        site.Ahead.Take(helper.Help(site.RequestsAhead(maxClasses: 64).Single()), "helper", site.Setup.LabelIds);
        if (!isComputed)
        {
            site.KeepLearnedLayer();
        }

        var tensors = ModuleTensors.Whole(spec, ((OwnNetwork)site.Ensemble.Model).Trainer)!; // The model is a module.
        var file = new SiteWeights(site, tensors).ToBytes(ModuleMetadata.Of(sites.Description, LossKind.CrossEntropy, s_origin));

        Assert.All(sites.Recalls(site), static recall => Assert.InRange(recall, 0.8, 1));
        sites.AssertAnswersAlike(site, file, engine);
    }

    [Fact]
    public async Task Two_sites_with_a_module_each_leave_a_model_that_knows_the_class_of_the_other()
    {
        using var folder = new TemporaryFolder();
        foreach (var (name, lacks) in new[] { ("a", "hot"), ("b", "worn") })
        {
            var rows = Presses.Rows(name[0], count: 900).Where(row => row.State != lacks);
            var lines = rows.Select(static row => FormattableString.Invariant($"{row.Oil},{row.Shake},{row.State}"));
            await File.WriteAllLinesAsync(folder[$"{name}.csv"], lines.Prepend("Oil,Shake,State"), Presses.Token);
        }

        await File.WriteAllTextAsync(folder["job.yaml"], ModuleJob, Presses.Token);

        using var result = await Presses.RunAsync(folder["job.yaml"]);

        foreach (var site in new[] { "site_0", "site_1" })
        {
            using var model = FlameEdgeModel.Open(Path.Combine(result.Folder, site, "model.safetensors"), Presses.Engine());
            Assert.InRange(Presses.AccuracyOf(model.Predict), 0.75, 1);
        }
    }

    [Fact]
    public void A_module_has_no_onnx_file_and_is_refused_with_the_reason()
    {
        using var sites = new HelpedSites(12);
        var engine = new TorchEngine().AddModule("own", static (_, classes) =>
            nn.Sequential(nn.Linear(12, 5), nn.Tanh(), nn.Linear(5, classes))
        );
        var site = sites.Open("target", () => sites.Own(engine, new() { Kind = "torch", Module = "own" }));

        var refusal = Assert.Throws<ModelMismatchException>(() => PredictorModel.OfSite(site, sites.Description, s_origin));

        Assert.Contains("Torch module", refusal.Message, StringComparison.Ordinal);
    }
}
