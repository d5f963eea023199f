using System.Globalization;
using FlameEdge.Diagnostics;
using FlameEdge.Files;
using FlameEdge.Models;
using FlameEdge.Onnx.Format;
using FlameEdge.Onnx.Graphs;
using FlameEdge.Testing;
using FlameEdge.Testing.Models;
using FlameEdge.Topology;
using Google.Protobuf;

namespace FlameEdge.Onnx.Tests;

/// <summary>Models whose values lie in a second file, as PyTorch writes them.</summary>
public class ExternalDataTests
{
    private const string Data = "model.onnx.data";
    private static readonly Dataset s_data = TestModels.Clusters(50, 3, seed: 3, shape: 4);

    private static readonly Dictionary<string, (Action<TensorProto> Change, string Words)> s_faults = new(StringComparer.Ordinal)
    {
        ["a folder above"] = (tensor => Set(tensor, "location", "../" + Data), "only files in the model's own folder are read"),
        ["an absolute path"] = (tensor => Set(tensor, "location", "/etc/hostname"), "only files in the model's own folder are read"),
        ["the folder itself"] = (tensor => Set(tensor, "location", "."), "only files in the model's own folder are read"),
        ["no file"] = (tensor => tensor.ExternalData.Clear(), "only files in the model's own folder are read"),
        ["a file that is not there"] = (
            tensor => Set(tensor, "location", "other.data"),
            "'other.data', which is not in the model's folder; copy both files together"
        ),
        ["an offset behind the end"] = (tensor => Set(tensor, "offset", "9000000000000000000"), "too few for 'tensor'"),
        ["an offset before the start"] = (tensor => Set(tensor, "offset", "-4"), "its place in"),
        ["an offset that is no number"] = (tensor => Set(tensor, "offset", "0x10"), "its place in"),
        ["another length"] = (tensor => Set(tensor, "length", "4"), "claims [4, 5], 80 bytes"),
        ["a terabyte"] = (Enlarge, "too few for 'tensor'"),
        ["more than any number"] = (tensor => tensor.Dims.Add([long.MaxValue, long.MaxValue]), "too large for any file"),
        ["a dimension below zero"] = (tensor => tensor.Dims[0] = -4, "has the dimension -4"),
        ["values in both files"] = (tensor => tensor.DataLocation = TensorProto.Types.DataLocation.Default, "are in another file"),
    };

    public static TheoryData<string> Faults => [.. s_faults.Keys];

    [Fact]
    public void A_model_with_its_data_beside_it_learns_as_if_they_were_in_it()
    {
        float[] inside = [],
            outside = [];
        ModelBytes.WithFile(ModelBytes.Classifier(), path => inside = Learned(path));
        WithTwoFiles(_ => { }, path => outside = Learned(path));

        Assert.Equal(inside, outside);
    }

    [Fact]
    public void One_file_with_all_values_travels_alone() =>
        WithTwoFiles(
            _ => { },
            path =>
            {
                var whole = ModelFile.Whole(path);
                var expected = Learned(path);

                ModelBytes.WithFile(whole, alone =>
                {
                    Assert.Equal(expected, Learned(alone));
                    Assert.Equal(whole, ModelFile.Whole(alone));
                });
            }
        );

    [Theory]
    [MemberData(nameof(Faults))]
    public void What_the_second_file_does_not_hold_is_refused_before_it_is_read(string fault)
    {
        var (change, words) = s_faults[fault];
        WithTwoFiles(
            model => change(model.Graph.Initializer[0]),
            path =>
            {
                var before = GC.GetAllocatedBytesForCurrentThread();

                var refusal = Assert.Throws<ModelMismatchException>(() => Learned(path));

                Assert.Contains(words, refusal.Message, StringComparison.Ordinal);
                Assert.InRange(GC.GetAllocatedBytesForCurrentThread() - before, 0, 1 << 20);
            }
        );
    }

    [Fact]
    public void Tensors_that_share_their_place_cannot_claim_more_than_the_file_has() =>
        WithTwoFiles(
            model =>
            {
                for (var copy = 0; copy < 100; copy++)
                {
                    var tensor = model.Graph.Initializer[0].Clone();
                    tensor.Name = $"copy{copy}";
                    model.Graph.Initializer.Add(tensor);
                }
            },
            path =>
                Assert.Contains("too few for", Assert.Throws<ModelMismatchException>(() => Learned(path)).Message, StringComparison.Ordinal)
        );

    [Theory]
    [InlineData("model.onnx")]
    [InlineData(Data)]
    public void A_job_cannot_read_a_model_or_its_data_through_a_link_out_of_the_data_folder(string linked) =>
        WithTwoFiles(
            _ => { },
            path =>
            {
                using var home = new TemporaryFolder();
                var folder = Path.GetDirectoryName(path)!; // As above.
                Assert.Equal(Learned(path), Learned(path, new DataFolder(folder)));

                File.Move(Path.Combine(folder, linked), home[linked]);
                File.CreateSymbolicLink(Path.Combine(folder, linked), home[linked]);

                Assert.NotEmpty(Learned(path));
                Assert.Contains(
                    "a link leads out of it",
                    Assert.Throws<ModelMismatchException>(() => Learned(path, new DataFolder(folder))).Message,
                    StringComparison.Ordinal
                );
            }
        );

    private static float[] Learned(string path, DataFolder? folder = null)
    {
        using var trainer = Trainers.Open(
            new ModelSpec
            {
                Kind = "onnx",
                Path = path,
                Folder = folder ?? DataFolder.Everywhere,
            },
            s_data
        );
        trainer.Initialize(1);
        trainer.Train(s_data, 1, TestContext.Current.CancellationToken);
        return trainer.Parameters();
    }

    // Each tensor begins at a multiple of 64 bytes, the last one without a length.
    private static void WithTwoFiles(Action<ModelProto> change, Action<string> use)
    {
        var model = ModelBytes.Classifier();
        using var data = new MemoryStream();
        foreach (var tensor in model.Graph.Initializer)
        {
            data.Position = (data.Length + 63) / 64 * 64;
            Set(tensor, "location", Data);
            Set(tensor, "offset", data.Position.ToString(CultureInfo.InvariantCulture));
            if (!ReferenceEquals(tensor, model.Graph.Initializer[^1]))
            {
                Set(tensor, "length", tensor.RawData.Length.ToString(CultureInfo.InvariantCulture));
            }

            data.Write(tensor.RawData.Span);
            tensor.ClearRawData();
            tensor.DataLocation = TensorProto.Types.DataLocation.External;
        }

        change(model);
        ModelBytes.WithFile(model, path =>
        {
            File.WriteAllBytes(Path.Combine(Path.GetDirectoryName(path)!, Data), data.ToArray()); // WithFile has made the folder.
            use(path);
        });
    }

    private static void Enlarge(TensorProto tensor)
    {
        tensor.Dims[0] = 1L << 38;
        tensor.ExternalData.Remove(tensor.ExternalData.First(entry => entry.Key == "length"));
    }

    private static void Set(TensorProto tensor, string key, string value)
    {
        if (tensor.ExternalData.FirstOrDefault(entry => entry.Key == key) is { } entry)
        {
            entry.Value = value;
        }
        else
        {
            tensor.ExternalData.Add(new StringStringEntryProto { Key = key, Value = value });
        }
    }
}
