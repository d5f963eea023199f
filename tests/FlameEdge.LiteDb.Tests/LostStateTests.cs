using System.Text;
using FlameEdge.State;
using FlameEdge.Testing;

namespace FlameEdge.LiteDb.Tests;

/// <summary>Answers survive a damaged database, and the log names what does not.</summary>
public sealed class LostStateTests : IDisposable
{
    private readonly TemporaryFolder _folder = new();
    private readonly TestLog _log = new();

    public void Dispose()
    {
        _folder.Dispose();
        _log.Dispose();
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Answers_that_an_earlier_version_stored_without_a_file_get_one(bool isDeleted)
    {
        await CommitAsync(Put("live_answers", "ovens", """{"old":1}""") with { IsManifest = true });
        await CommitAsync(Put("live_answers", "ovens", """{"new":2}"""), Put("telemetry", "ovens.1", "{}"));
        await CommitAsync();

        Damage(isDeleted);

        await using var store = Open();
        Assert.Equal("""{"new":2}"""u8.ToArray(), await store.ReadAsync("live_answers", "ovens", TestContext.Current.CancellationToken));
        Assert.EndsWith("answered for ovens. Lost: the collected rows.", Assert.Single(_log.Warnings), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_loss_is_reported_until_the_damaged_file_is_deleted()
    {
        await CommitAsync(Put("live_history", "a", "{}"), Put("live_states", "a", "{}"));
        Assert.Null(LiteDbStateStore.LossIn(_folder.Path));

        Damage();
        await CommitAsync();
        await CommitAsync();
        Assert.Contains("Lost: the history of devices. Restore", LiteDbStateStore.LossIn(_folder.Path), StringComparison.Ordinal);

        File.Delete(_folder["state.db.broken-1"]);
        Assert.Null(LiteDbStateStore.LossIn(_folder.Path));
    }

    [Fact]
    public async Task Nothing_is_lost_if_every_row_has_a_file()
    {
        await CommitAsync(Put("controller_jobs", "a", "{}") with { IsManifest = true });

        Damage();
        await CommitAsync();

        Assert.EndsWith("Lost: nothing.", Assert.Single(_log.Warnings), StringComparison.Ordinal);
        Assert.Null(LiteDbStateStore.LossIn(_folder.Path));
    }

    [Fact]
    public async Task Answers_are_named_as_lost_if_the_damage_came_before_they_had_a_file()
    {
        await CommitAsync(Put("live_answers", "ovens", "{}"));
        File.Delete(_folder["state.db.contents"]);

        Damage();
        await CommitAsync();

        Assert.EndsWith("and people's answers.", Assert.Single(_log.Warnings), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Answers_are_named_as_lost_if_their_file_is_damaged_too()
    {
        await CommitAsync(Put("live_answers", "ovens", "{}") with { IsManifest = true });
        await File.WriteAllTextAsync(_folder["manifests/live_answers/ovens.json"], "{", TestContext.Current.CancellationToken);

        Damage();
        await CommitAsync();

        Assert.EndsWith("Lost: people's answers whose file is damaged too.", Assert.Single(_log.Warnings), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(null, "Lost: the devices with their alarms and pauses")]
    [InlineData("{}", "Lost: open questions, and up to a day of what the monitors learned on their own.")]
    [InlineData("{", "; the devices whose file is damaged too")]
    public async Task Devices_are_named_as_lost_only_without_a_whole_file(string? file, string lost)
    {
        await CommitAsync(Put("live", "ovens.a", "{}"));
        await CommitAsync(file is null ? [] : [Put("live_devices", "ovens.a", file) with { IsManifest = true }]);

        Damage();
        await CommitAsync();

        Assert.Contains(lost, Assert.Single(_log.Warnings), StringComparison.Ordinal);
    }

    private static StateChange Put(string collection, string key, string json) => new(collection, key, Encoding.UTF8.GetBytes(json));

    private LiteDbStateStore Open() => LiteDbStateStore.Open(_folder.Path, _log.CreateLogger("state"));

    private async Task CommitAsync(params StateChange[] changes)
    {
        await using var store = Open();
        await store.CommitAsync(changes, TestContext.Current.CancellationToken);
    }

    private void Damage(bool isDeleted = false)
    {
        File.Delete(_folder["state.db"]);
        if (!isDeleted)
        {
            File.WriteAllBytes(_folder["state.db"], [.. Enumerable.Range(0, 20_000).Select(static index => (byte)(index * 7))]);
        }
    }
}
