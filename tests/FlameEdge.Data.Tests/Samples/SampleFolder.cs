using FlameEdge.Diagnostics;
using FlameEdge.Models;
using FlameEdge.Models.Description;
using FlameEdge.Models.Loading;
using FlameEdge.Testing;
using FlameEdge.Topology;

namespace FlameEdge.Tests.Data.Samples;

/// <summary>The folder of a site, with a subfolder for each class.</summary>
internal sealed class SampleFolder(string format) : IDisposable
{
    private readonly TemporaryFolder _folder = new();

    public SourceSpec Source =>
        new()
        {
            Format = format,
            Paths = [_folder.Path],
            Window = Window,
            Size = Size,
            Bits = Bits,
        };

    public WindowSpec? Window { get; init; }

    public IReadOnlyList<int> Size { get; init; } = [];

    public int? Bits { get; init; }

    public void Dispose() => _folder.Dispose();

    public void Write(string name, byte[] content)
    {
        Directory.CreateDirectory(_folder[name.Split('/')[..^1]]);
        File.WriteAllBytes(_folder[name], content);
    }

    public Dataset Load() => TemporaryFiles.Load(Source);

    public DataReport Survey() => new DatasetLoader().Survey(ReferenceSpecs.Dataset(Source));

    public string Refused() => TemporaryFiles.Refused(Source);

    /// <summary>The values of the folder, or null if it is refused.</summary>
    public float[]? TryLoad()
    {
        try
        {
            return Load().Features.ToArray();
        }
        catch (DatasetException refusal)
        {
            Assert.DoesNotContain('\n', refusal.Message);
            return null;
        }
    }
}
