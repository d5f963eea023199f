using FlameEdge.Agent.Reading;
using FlameEdge.Models;
using FlameEdge.Models.Description;
using FlameEdge.Onnx;
using FlameEdge.Onnx.Predicting;
using FlameEdge.Parameters;
using FlameEdge.Running;
using FlameEdge.Tasklets;
using FlameEdge.Testing;
using FlameEdge.Topology;

namespace FlameEdge.Agent.Tests;

/// <summary>Which model files a run leaves, whichever engine learned the model.</summary>
public sealed class ModelFilesTests : IDisposable
{
    private static readonly DataDescription s_description = new()
    {
        Classes = ["healthy", "worn"],
        Standardize = "pooled",
        Features =
        [
            new()
            {
                Column = "temperature",
                Mean = [60],
                Deviation = [5],
            },
            new()
            {
                Column = "pressure",
                Mean = [1000],
                Deviation = [40],
            },
        ],
    };

    private readonly TemporaryFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Fact]
    public void A_run_leaves_the_network_and_a_predictor()
    {
        var results = End("softmax", s_description, isExported: true);

        Assert.Equal(["model.onnx", "model.parameters", "predictor.onnx", "result.json"], results.Files.Order(StringComparer.Ordinal));
        Assert.Empty(results.Notes);
        Assert.Equal(("worn", "healthy"), Predicted());
    }

    [Fact]
    public void On_a_gateway_a_failed_run_does_not_replace_the_earlier_model()
    {
        End("softmax", s_description, isExported: true);

        Learned("softmax", static (run, model, _) =>
            run.JobEnded(new("aggregator_0"), new("next", "failed", "no quorum", [], new(model.Layout), null))
        );

        Assert.Equal(("worn", "healthy"), Predicted());
        Assert.True(File.Exists(_folder["failed/result.json"]));
    }

    [Fact]
    public void Values_of_an_engine_without_an_exporter_become_the_same_files()
    {
        End("softmax", s_description, isExported: true);
        var exported = File.ReadAllBytes(_folder["predictor.onnx"]);

        End("softmax", s_description, isExported: false);

        Assert.Equal(exported, File.ReadAllBytes(_folder["predictor.onnx"]));
        Assert.Equal(("worn", "healthy"), Predicted());
    }

    [Fact]
    public void A_module_of_a_program_leaves_none_and_one_line_says_why()
    {
        End("softmax", s_description, isExported: true);

        var results = End("torch", s_description, isExported: false);

        Assert.Contains("no predictor.onnx", Assert.Single(results.Notes), StringComparison.Ordinal);
        Assert.Equal(["model.parameters", "result.json"], results.Files.Order(StringComparer.Ordinal));
        Assert.False(File.Exists(_folder["predictor.onnx"]), "the file of the run before would be taken for this one's");
    }

    [Fact]
    public void Without_a_description_the_network_is_left_alone()
    {
        var results = End("softmax", description: null, isExported: true);

        Assert.Equal(["model.onnx", "model.parameters", "result.json"], results.Files.Order(StringComparer.Ordinal));
    }

    [Fact]
    public void The_model_of_a_client_s_own_stands_alone_too()
    {
        var results = Learned("softmax", (run, model, exporter) =>
            run.PersonalModelEnded(
                new WorkerId("trainer_0"),
                new PersonalModel("ditto", model, null, null, exporter) { Description = s_description, Round = 3 }
            )
        );

        Assert.Equal(
            ["personal/trainer_0.json", "personal/trainer_0.onnx", "personal/trainer_0.parameters", "personal/trainer_0.predictor.onnx"],
            results.Files.Order(StringComparer.Ordinal)
        );
        Assert.Equal(("worn", "healthy"), Predicted("personal/trainer_0.predictor.onnx"));
    }

    private RunResults End(string kind, DataDescription? description, bool isExported) =>
        Learned(kind, (run, model, exporter) =>
            run.JobEnded(
                new WorkerId("aggregator_0"),
                new JobEnd("run", "completed", null, [], model, isExported ? exporter : null) { Description = description }
            )
        );

    // A hot press is worn: the weights of temperature say so, whatever the pressure.
    private RunResults Learned(string kind, Action<RunResults, ParameterSet, IModelExporter> end)
    {
        using var trainer = new OnnxEngine().Open(new ModelSpec { Kind = "softmax" }, [2], 2, new TrainingSpec());
        var model = new ParameterSet(
            trainer.Layout,
            [.. trainer.Layout.Entries.SelectMany(entry => entry.Shape.Count == 2 ? new float[] { -1, 0, 1, 0 } : [0, 0])]
        );
        trainer.Load(model.Values);
        var results = new RunResults(_folder.Path, PlanOf(kind), () => "a test", plots: null) { KeepsEarlierModel = true };
        end(results, model, (IModelExporter)trainer);
        return results;
    }

    private (string Hot, string Cold) Predicted(string file = "predictor.onnx")
    {
        using var predictor = Predictor.Open(_folder[file]);
        return predictor.Predict(new(2, [71, 1010, 52, 1010], [])) is [var hot, var cold] ? (hot.Class, cold.Class) : default;
    }

    private JobPlan PlanOf(string kind)
    {
        File.WriteAllText(
            _folder["job.json"],
            $$"""
            { "job": "presses", "backend": "memory",
              "topology": {
                "roles": [{ "name": "trainer", "isDataConsumer": true }, { "name": "aggregator" }],
                "channels": [{ "name": "param", "pair": ["trainer", "aggregator"] }] },
              "datasets": [{ "name": "rows", "path": "rows.csv", "label": "state" }],
              "model": { "kind": "{{kind}}"{{(kind == "torch" ? ", \"module\": \"my-net\"" : "")}} } }
            """
        );
        return new JobSource(yaml: null).Read(_folder["job.json"], [], programs: null).Plan!; // not null: the job is sound
    }
}
