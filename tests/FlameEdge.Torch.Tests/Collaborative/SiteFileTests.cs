using FlameEdge.Collaborative;
using FlameEdge.Collaborative.Networks;
using FlameEdge.Diagnostics;
using FlameEdge.Onnx;
using FlameEdge.Onnx.Predicting;
using FlameEdge.Onnx.Predicting.Sites;
using FlameEdge.Onnx.Tests.Predicting;
using FlameEdge.Testing.Models;
using FlameEdge.Topology;
using static TorchSharp.torch;

namespace FlameEdge.Torch.Tests.Collaborative;

/// <summary>The files of sites that Torch trains.</summary>
public sealed class SiteFileTests
{
    private static readonly ModelOrigin s_origin = new("waves", 1, "00");

    [Theory]
    [InlineData("cnn")]
    [InlineData("lenet")]
    public void A_declared_model_becomes_a_file_that_answers_as_the_site(string kind)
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

        var network = SiteGraph.Of(site, shape, () => (OnnxTrainer)new OnnxEngine().Open(spec, shape, 4, new()));

        sites.AssertAnswersAlike(site, PredictorModel.Of(network, sites.Description, LossKind.CrossEntropy, s_origin));
    }

    [Fact]
    public void A_module_is_refused_with_the_reason()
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
