using FlameEdge.Diagnostics;
using FlameEdge.Models;
using FlameEdge.Onnx.Format;
using FlameEdge.Onnx.Solving;
using FlameEdge.Testing;
using FlameEdge.Topology;
using Google.Protobuf;
using Microsoft.ML.OnnxRuntime;

namespace FlameEdge.Onnx.Tests.Solving;

/// <summary>The network passes its samples on: patches of two channels at 2 × 3 places. Each place has its own mean and noise.</summary>
public sealed class PatchTrainerTests : IDisposable
{
    private const int Places = 6;
    private static readonly int[] s_shape = [2, 2, 3];
    private static readonly ModelProto s_network = ModelBytes.Of(["N", 2, 2, 3], static (writer, x) => writer.Op("Identity", x));
    private readonly TemporaryFolder _folder = new();
    private readonly PortableRandom _random = new(118);
    private int _reads;

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    public void Dispose() => _folder.Dispose();

    [Fact]
    public void Each_place_of_a_good_part_has_the_mean_distance_1_and_the_network_runs_once_for_each_picture()
    {
        using var trainer = Open(s_network);
        var rows = Parts(400);

        var model = Round(trainer, rows, Round(trainer, rows, Start(trainer)));

        Assert.Equal(rows.Count, _reads);
        var maps = rows.Features.ToArray().Chunk(2 * Places).Select(row => ((UsualPatches)trainer.Solver).MapOf(row, model)).ToList();
        Assert.All(Enumerable.Range(0, Places), place => Assert.Equal(1, maps.Average(map => map[place]), 1e-3));
    }

    // Both values of the flaw are usual on their own. Only their covariance shows it.
    [Fact]
    public void The_exported_map_is_that_of_the_trainer_and_shows_the_place_of_a_flaw()
    {
        using var trainer = Open(s_network);
        var rows = Parts(400);
        var model = Round(trainer, rows, Round(trainer, rows, Start(trainer)));
        var flawed = Parts(1).Features.ToArray();
        (flawed[4], flawed[Places + 4]) = (4 + 1, 4 - 1);
        trainer.Load(model);

        using var session = new InferenceSession(trainer.Export());
        using var input = OrtValue.CreateTensorValueFromMemory(flawed, [1, 2, 2, 3]);
        using var options = new RunOptions();
        using var outputs = session.Run(options, session.InputNames, [input], [PatchNetwork.Map]);

        var map = outputs[0].GetTensorDataAsSpan<float>().ToArray();
        Assert.Equal(((UsualPatches)trainer.Solver).MapOf(flawed, model), map, static (one, other) => Math.Abs(one - other) < 1e-3 * one);
        Assert.Equal(4, Scoring.ArgMax(map));
        Assert.True(map[4] > trainer.Evaluate(Parts(200), Token).Numbers?[0].Limit);
    }

    [Fact]
    public void A_trainer_that_starts_in_the_second_round_or_from_a_complete_model_gives_the_same_bits()
    {
        using var trainer = Open(s_network);
        using var restarted = Open(s_network);
        var rows = Parts(50);
        var first = Round(trainer, rows, Start(trainer));
        var complete = Round(trainer, rows, first);

        Assert.Equal(complete, Round(restarted, rows, first));
        Assert.Equal(first, Round(restarted, rows, complete));
    }

    [Fact]
    public void Parts_that_never_vary_give_a_finite_model()
    {
        using var trainer = Open(s_network);
        var rows = new Dataset("equal", s_shape, 2 * Places, new float[3 * 2 * Places], new int[3]) { IsOwnTarget = true };

        Assert.All(Round(trainer, rows, Round(trainer, rows, Start(trainer))), static value => Assert.True(float.IsFinite(value)));
    }

    // Only the rounding of the sums is left as their covariance. It grows with the channels and places.
    [Fact]
    public void Copies_of_one_large_picture_give_a_finite_model()
    {
        var usual = new UsualPatches(channels: 384, places: 196);
        var sums = new double[usual.Sums.Length];
        var model = new float[usual.Model.Length];
        var levels = Enumerable.Range(0, 384).Select(_ => (float)Math.Exp(2 * _random.Normal()));
        usual.AddPatches([.. levels.SelectMany(static level => Enumerable.Repeat(level, 196))], sums);

        usual.Solve([.. sums.Select(static sum => (float)sum)], rows: 8, model);

        Assert.DoesNotContain(model, static value => !float.IsFinite(value));
    }

    [Fact]
    public void A_network_without_patches_is_refused_with_the_remedy()
    {
        var refusal = Assert.Throws<ModelMismatchException>(() => Open(ModelBytes.Of(["N", 2, 2, 3], static (_, x) => x.Reshape(0, 12))));

        Assert.Contains("as the output 'patches'", refusal.Message, StringComparison.Ordinal);
    }

    private static float[] Start(PatchTrainer trainer)
    {
        var model = new float[trainer.Layout.Length];
        trainer.Initialize(0);
        trainer.Save(model);
        return model;
    }

    private static float[] Round(PatchTrainer trainer, Dataset rows, float[] model)
    {
        var sums = new float[trainer.Solver.Sums.Length];
        float[] next = [.. model];
        trainer.Load(model);
        trainer.Sum(rows, sums, Token);
        trainer.Solver.Solve(sums, rows.Count, next);
        return next;
    }

    private PatchTrainer Open(ModelProto network)
    {
        File.WriteAllBytes(_folder["net.onnx"], network.ToByteArray());
        return new(
            new()
            {
                Kind = "onnx",
                Path = _folder["net.onnx"],
                LastLayer = LastLayers.Solved,
            },
            s_shape,
            new()
        );
    }

    private Dataset Parts(int count)
    {
        float[][] parts = [.. Enumerable.Range(0, count).Select(_ => Part())];
        return new("parts", s_shape, 2 * Places, Copy, new int[count]) { IsOwnTarget = true };

        void Copy(int row, Span<float> values)
        {
            _reads++;
            parts[row].CopyTo(values);
        }
    }

    private float[] Part()
    {
        float[] first = [.. Enumerable.Range(0, Places).Select(place => (float)(place + ((1 + (0.1 * place)) * _random.Normal())))];
        return [.. first, .. first.Select(value => (float)(value + (0.1 * _random.Normal())))];
    }
}
