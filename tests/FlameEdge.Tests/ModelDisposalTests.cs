using FlameEdge.Testing;

namespace FlameEdge.Tests;

/// <summary>A program replaces a model while its threads predict.</summary>
public sealed class ModelDisposalTests(LearnedPresses learned) : IClassFixture<LearnedPresses>
{
    private static readonly Dictionary<string, object?> s_row = Presses.Rows(Presses.Files[0]).First();

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    private string ModelFile => Directory.GetFiles(learned.Result.Folder, "predictor.onnx", SearchOption.AllDirectories).Single();

    private double Usual => learned.Result.Model.Predict(s_row).Confidence;

    [Fact]
    public void A_disposed_model_refuses_calls_and_still_describes_itself()
    {
        var model = FlameEdgeModel.Of(File.ReadAllBytes(ModelFile), "the model", "presses@3fa1c0de", []);

        model.Dispose();
        model.Dispose();

        Assert.Throws<ObjectDisposedException>(() => model.Predict(s_row));
        Assert.Throws<ObjectDisposedException>(() => model.PredictSample([1]));
        Assert.Throws<ObjectDisposedException>(() => model.PredictAsync(Presses.Files[0], Token));
        Assert.Throws<ObjectDisposedException>(() => model.Save(ModelFile));
        Assert.Equal(learned.Result.Model.Features, model.Features);
        Assert.Equal("presses@3fa1c0de", model.Version);
        Assert.Null(learned.Result.Model.Version);
    }

    [Fact]
    public void A_running_prediction_finishes()
    {
        var model = FlameEdgeModel.Open(ModelFile);
        var isRunning = false;
        var names = EqualityComparer<string>.Create(string.Equals, name =>
        {
            if (isRunning)
            {
                model.Dispose();
            }

            return name.Length;
        });
        var row = new Dictionary<string, object?>(s_row, names);
        isRunning = true;

        Assert.Equal(Usual, model.Predict(row).Confidence);
        Assert.Throws<ObjectDisposedException>(() => model.Predict(s_row));
    }

    [Fact]
    public async Task A_running_stream_finishes_and_one_that_has_not_begun_is_refused()
    {
        // The stream predicts its later rows only after the first have been read.
        using var folder = new TemporaryFolder();
        string[] lines = ["temperature,vibration,pressure,current", .. Enumerable.Repeat("60,2,147,30", 10_000)];
        await File.WriteAllLinesAsync(folder["rows.csv"], lines, Token);
        var model = FlameEdgeModel.Open(ModelFile);
        var late = model.PredictAsync(folder["rows.csv"], Token);

        var classes = new List<string?>();
        await foreach (var row in model.PredictAsync(folder["rows.csv"], Token))
        {
            model.Dispose();
            classes.Add(row.Class);
        }

        Assert.Equal(Enumerable.Repeat("normal", 10_000), classes);
        await Assert.ThrowsAsync<ObjectDisposedException>(async () => await late.FirstAsync(Token));
    }

    [Fact]
    public void Threads_that_repeat_a_refused_call_always_get_their_prediction()
    {
        var usual = Usual;
        var current = FlameEdgeModel.Open(ModelFile);

        Parallel.For(0, 8000, call =>
        {
            if (call % 200 == 0)
            {
                Interlocked.Exchange(ref current, FlameEdgeModel.Open(ModelFile)).Dispose();
            }

            Assert.Equal(usual, Predict().Confidence);
        });

        current.Dispose();

        Prediction Predict()
        {
            var model = Volatile.Read(ref current);
            try
            {
                return model.Predict(s_row);
            }
            catch (ObjectDisposedException) when (model != Volatile.Read(ref current))
            {
                return Predict();
            }
        }
    }

    [Fact]
    public void A_disposed_result_opens_no_model()
    {
        var result = new FlameEdgeResult(
            learned.Result.Folder,
            isTemporary: false,
            learned.Result.Record,
            note: null,
            "predictor.onnx",
            []
        );
        var model = result.Model;

        result.Dispose();
        result.Dispose();

        Assert.Throws<ObjectDisposedException>(() => model.Predict(s_row));
        Assert.Throws<ObjectDisposedException>(() => result.Model);
    }
}
