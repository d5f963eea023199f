using System.Collections.Concurrent;
using FlameEdge.Control.Jobs;
using FlameEdge.CurrentModels;
using FlameEdge.Testing;
using Microsoft.Extensions.Time.Testing;
using static FlameEdge.Tests.CurrentModels.ScriptedVersions;

namespace FlameEdge.Tests.CurrentModels;

/// <summary>Which version a service uses, for each thing that a controller can report.</summary>
public sealed class ModelFollowerTests : IClassFixture<TwoPredictors>, IAsyncDisposable
{
    private const string First = "presses@11111111";
    private const string Second = "presses@22222222";

    private readonly TemporaryFolder _folder = new();
    private readonly ScriptedVersions _fleet = new();
    private readonly TestLog _log = new();
    private readonly FakeTimeProvider _time = new();
    private readonly CancellationTokenSource _stopping = new();
    private readonly List<(ModelFollower Follower, Task Running)> _started = [];
    private readonly ConcurrentQueue<string> _changes = new();

    public ModelFollowerTests(TwoPredictors predictors)
    {
        _fleet.Predictors[First] = Task.FromResult(predictors.First);
        _fleet.Predictors[Second] = Task.FromResult(predictors.Second);
    }

    public async ValueTask DisposeAsync()
    {
        await _stopping.CancelAsync();
        foreach (var (follower, running) in _started)
        {
            await Assert.ThrowsAnyAsync<OperationCanceledException>(() => running);
            follower.Dispose();
        }

        _stopping.Dispose();
        _log.Dispose();
        _folder.Dispose();
    }

    [Fact]
    public async Task No_call_fails_while_versions_change_and_each_answer_names_the_version_that_gave_it()
    {
        var model = await StartWithFirstAsync();
        using var over = new CancellationTokenSource();
        var callers = Enumerable
            .Range(0, 4)
            .Select(_ => Task.Factory.StartNew(Call, default, TaskCreationOptions.LongRunning, TaskScheduler.Default))
            .ToArray();

        for (var change = 1; change <= 20; change++)
        {
            _fleet.Post(Version(change % 2 == 0 ? First : Second, VersionState.Current));
            await ChangesAsync(change + 1);
        }

        await over.CancelAsync();
        await Task.WhenAll(callers);
        Assert.Equal([$" to {First}", $"{First} to {Second}", $"{Second} to {First}"], _changes.Take(3));

        void Call()
        {
            while (!over.IsCancellationRequested)
            {
                var found = model.Predict(TwoPredictors.Row);
                Assert.Equal(found.Version == First ? "first" : "second", found.Class);
                Assert.Contains(found.Class, found.Classes);
                Thread.Yield();
            }
        }
    }

    [Fact]
    public async Task A_version_on_trial_is_not_used()
    {
        var model = Start();

        _fleet.Post(Version(Second, VersionState.Trial), Version(First, VersionState.Current));

        await model.WaitAsync(TestContext.Current.CancellationToken);
        Assert.Equal([First], _fleet.Fetched);
    }

    [Fact]
    public async Task A_version_that_cannot_be_opened_leaves_the_old_one_in_use_and_is_logged()
    {
        var model = await StartWithFirstAsync();
        _fleet.Predictors[Second] = Task.FromResult("no model"u8.ToArray());

        _fleet.Post(Version(Second, VersionState.Current), Version(First, VersionState.Accepted));

        await _log.UntilAsync(static line => line.Contains($"{Second} cannot be used", StringComparison.Ordinal));
        Assert.EndsWith($"In use: {First}.", Assert.Single(_log.Errors), StringComparison.Ordinal);
        Assert.Equal("first", model.Predict(TwoPredictors.Row).Class);
        Assert.Equal(First, Restart().Version);
    }

    [Fact]
    public async Task A_fetch_that_fails_is_logged_and_tried_again()
    {
        var model = await StartWithFirstAsync();
        _fleet.Predictors.TryRemove(Second, out var second);

        _fleet.Post(Version(Second, VersionState.Current));
        await _log.UntilAsync(static line => line.Contains("the controller does not answer. Trying again", StringComparison.Ordinal));
        _fleet.Predictors[Second] = second!; // It was there.

        await Eventually.HoldsAsync(() =>
        {
            _time.Advance(TimeSpan.FromSeconds(1));
            return model.Version == Second;
        });
    }

    [Fact]
    public async Task A_version_that_is_withdrawn_during_its_transfer_is_never_used()
    {
        await StartWithFirstAsync();
        var second = await _fleet.Predictors[Second];
        var transfer = new TaskCompletionSource<byte[]>();
        _fleet.Predictors[Second] = transfer.Task;
        _fleet.Post(Version(Second, VersionState.Current));
        await Eventually.HoldsAsync(() => _fleet.Fetched.Contains(Second));

        // The deletion is logged when the follower has seen the revert before it.
        _fleet.Post(Version(Second, VersionState.Withdrawn), Version(First, VersionState.Current));
        _fleet.Delete();
        await _log.UntilAsync(static line => line.Contains("was deleted", StringComparison.Ordinal));
        transfer.SetResult(second);
        _fleet.Post(Version(First, VersionState.Withdrawn));

        await ChangesAsync(2);
        Assert.Equal([$" to {First}", $"{First} to "], _changes);
    }

    [Fact]
    public async Task A_withdrawn_version_without_another_is_not_used_also_after_a_restart()
    {
        var model = await StartWithFirstAsync();

        _fleet.Post(Version(First, VersionState.Withdrawn));

        await ChangesAsync(2);
        var fault = Assert.Throws<InvalidOperationException>(() => model.Predict(TwoPredictors.Row));
        Assert.Contains("its newest is withdrawn", fault.Message, StringComparison.Ordinal);
        Assert.Null(Restart().Version);
    }

    [Fact]
    public async Task A_deleted_job_leaves_its_model_in_use()
    {
        var model = await StartWithFirstAsync();

        _fleet.Delete();

        await _log.UntilAsync(static line => line == $"The job 'presses' was deleted. Its model {First} stays in use.");
        Assert.Equal("first", model.Predict(TwoPredictors.Row).Class);
    }

    [Fact]
    public async Task A_damaged_copy_is_not_used_and_the_error_says_what_the_model_waits_for()
    {
        await StartWithFirstAsync();
        var bytes = await File.ReadAllBytesAsync(_folder["models", "presses.model"], TestContext.Current.CancellationToken);
        bytes[^40] ^= 1;
        await File.WriteAllBytesAsync(_folder["models", "presses.model"], bytes, TestContext.Current.CancellationToken);

        var fault = Assert.Throws<InvalidOperationException>(() => Restart().Predict(TwoPredictors.Row));

        Assert.Equal("There is no model of 'presses' to predict with: waiting for the broker", fault.Message);
        Assert.Contains("presses.model is damaged", Assert.Single(_log.Warnings), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_copy_that_cannot_be_written_is_logged_and_written_later()
    {
        await File.WriteAllTextAsync(_folder["models"], "a file in place of the folder", TestContext.Current.CancellationToken);

        var model = await StartWithFirstAsync();
        await _log.UntilAsync(static line => line.Contains("presses.model cannot be written", StringComparison.Ordinal));
        File.Delete(_folder["models"]);

        Assert.Equal("first", model.Predict(TwoPredictors.Row).Class);
        await Eventually.HoldsAsync(() =>
        {
            _time.Advance(TimeSpan.FromSeconds(1));
            return File.Exists(_folder["models", "presses.model"]);
        });
    }

    [Fact]
    public async Task A_handler_that_fails_is_logged_and_stops_neither_others_nor_later_versions()
    {
        var model = await StartWithFirstAsync();
        var calls = 0;
        model.Changed += static (_, _) => throw new InvalidOperationException("a fault of the program");
        model.Changed += (_, _) => Interlocked.Increment(ref calls);

        _fleet.Post(Version(Second, VersionState.Current));
        await ChangesAsync(2);
        _fleet.Post(Version(First, VersionState.Current));

        await Eventually.HoldsAsync(() => Volatile.Read(ref calls) == 2);
        Assert.Equal(2, _log.Errors.Count());
    }

    [Theory]
    [InlineData("south", Second)]
    [InlineData(null, null)]
    [InlineData("west", null)]
    public async Task A_job_with_groups_needs_the_name_of_one(string? group, string? expected)
    {
        JobVersion[] versions = [Version(First, VersionState.Current, "north"), Version(Second, VersionState.Current, "south")];
        _fleet.Results = [.. versions.Select(static one => new Control.Jobs.Results.ListedResult("top", [one]) { Predictor = "hash" })];
        var model = Start(group);

        // The status is too small for both.
        _fleet.Post([versions[0]], count: 2);

        var logged = expected is null ? "each of the groups north, south; set CurrentModelOptions.Group" : $"{expected} is in use";
        await _log.UntilAsync(line => line.Contains(logged, StringComparison.Ordinal));
        await Eventually.HoldsAsync(() => model.Version == expected);
    }

    private async Task<CurrentModel> StartWithFirstAsync()
    {
        var model = Start();
        _fleet.Post(Version(First, VersionState.Current));
        await ChangesAsync(1);
        return model;
    }

    private Task ChangesAsync(int count) => Eventually.HoldsAsync(() => _changes.Count == count, _log.ToString);

    private CurrentModel Restart() => Start(fleet: new() { IsConnected = false });

    private CurrentModel Start(string? group = null, ScriptedVersions? fleet = null)
    {
        var follower = new ModelFollower(
            "presses",
            group,
            fleet ?? _fleet,
            new(_folder["models"], "presses", group),
            _time,
            _log.CreateLogger("model")
        );
        follower.Model.Changed += (_, change) => _changes.Enqueue($"{change.FormerVersion} to {change.Version}");
        _started.Add((follower, follower.RunAsync(_stopping.Token)));
        return follower.Model;
    }
}
