using FlameEdge.Testing;

namespace FlameEdge.Tests.CurrentModels;

/// <summary>Two models that give the same row different classes: <c>first</c> and <c>second</c>.</summary>
public sealed class TwoPredictors : IAsyncLifetime
{
    public static IReadOnlyDictionary<string, object?> Row { get; } = new Dictionary<string, object?> { ["wear"] = 4 };

    public byte[] First { get; private set; } = [];

    public byte[] Second { get; private set; } = [];

    /// <summary>Rows in which <see cref="Row"/> has this class.</summary>
    public static IAsyncEnumerable<Dictionary<string, object?>> RowsOf(string name) =>
        AsyncEnumerable
            .Range(0, 100)
            .Select(row => new Dictionary<string, object?> { ["wear"] = row % 2 * 4, ["state"] = row % 2 == 0 ? "good" : name });

    public async ValueTask InitializeAsync() => (First, Second) = (await LearnAsync("first"), await LearnAsync("second"));

    public ValueTask DisposeAsync() => ValueTask.CompletedTask;

    private static async Task<byte[]> LearnAsync(string name)
    {
        using var folder = new TemporaryFolder();
        var job = FlameEdgeJob.FromRows(RowsOf(name), "state", new() { Model = new() { Kind = "softmax" } });
        using var result = await FlameEdgeJob.RunAsync(job, new() { Simulate = true });
        result.Model.Save(folder["model.onnx"]);
        return await File.ReadAllBytesAsync(folder["model.onnx"]);
    }
}
