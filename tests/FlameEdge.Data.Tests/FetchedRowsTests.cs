using FlameEdge.Diagnostics;
using FlameEdge.Models;
using FlameEdge.Models.Loading;
using FlameEdge.Topology;

namespace FlameEdge.Tests.Data;

/// <summary>Rows that a program's code fetches, as with <c>AddDataset</c>.</summary>
public sealed class FetchedRowsTests
{
    private readonly FileDatasets _datasets = new(new DatasetLoader());

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_worker_that_stops_cancels_the_fetch()
    {
        var given = new TaskCompletionSource<CancellationToken>();
        using var worker = CancellationTokenSource.CreateLinkedTokenSource(Token);
        var dataset = DatasetOf(token =>
        {
            given.SetResult(token);
            return new TaskCompletionSource<Dataset>().Task;
        });

        var loading = _datasets.LoadAsync(dataset, description: null, worker.Token);
        var seen = await given.Task;
        await worker.CancelAsync();

        Assert.True(seen.IsCancellationRequested);
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => loading);
    }

    [Fact]
    public async Task The_survey_and_the_load_share_one_fetch()
    {
        var fetches = 0;
        var dataset = DatasetOf(_ =>
        {
            fetches++;
            return Task.FromResult(new Dataset("presses", [1], 2, new float[] { 3, 4 }, new[] { 0, 1 }));
        });

        await _datasets.SurveyAsync(dataset, Token);
        var loaded = await _datasets.LoadAsync(dataset, description: null, Token);

        Assert.Equal([3f, 4f], loaded.Rows.Features.ToArray());
        Assert.Equal(1, fetches);
    }

    [Fact]
    public async Task A_timeout_of_the_fetch_is_a_fault_of_the_dataset()
    {
        var dataset = DatasetOf(static _ => throw new TaskCanceledException("the query took too long"));

        var fault = await Assert.ThrowsAsync<DatasetException>(() => _datasets.SurveyAsync(dataset, Token));

        Assert.Contains("the query took too long", fault.Message, StringComparison.Ordinal);
    }

    private static DatasetSpec DatasetOf(Func<CancellationToken, Task<Dataset>> fetch) =>
        new()
        {
            Id = new("presses"),
            Source = new()
            {
                Format = "query",
                Own = new(BuiltInKinds.Format, "query", new KindSettings("query", new SpecScalar(new("test"), "query"), new()), fetch),
            },
        };
}
