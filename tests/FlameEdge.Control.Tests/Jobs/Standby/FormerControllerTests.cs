using System.Runtime.CompilerServices;
using FlameEdge.Channels;
using FlameEdge.Channels.InMemory;
using FlameEdge.Control.Jobs;
using FlameEdge.Testing;

namespace FlameEdge.Tests.Control.Jobs.Standby;

/// <summary>The controller <c>a</c> returns while its successor, which has accepted a job, is off.</summary>
[Collection(VirtualClock.Alone)]
public sealed class FormerControllerTests
{
    private static readonly TimeSpan s_long = TimeSpan.FromSeconds(60);

    [Theory]
    [InlineData("b", false, true)]
    [InlineData("b", true, true)]
    [InlineData("b", false, false)]
    [InlineData(ControllerOptions.UsualName, false, false)]
    public async Task It_waits_for_its_successor_and_gets_the_job(string successor, bool hasRestarted, bool hasRetainedWildcards)
    {
        await using var pair = new ControllerPair();
        await HandOverAsync(pair, successor);
        if (hasRestarted)
        {
            await pair.StartAsync(successor, isStandby: true, "stands by");
            await pair.StopAsync(successor);
        }

        IBulletin board = hasRetainedWildcards ? pair.Board : new WithoutRetainedWildcards(pair.Board);
        var former = await pair.StartAsync(new() { Name = "a", HasSuccessor = true }, board, $"Start or upgrade controller '{successor}'");
        pair.Clock.Pass(s_long);
        await pair.StartAsync(successor, isStandby: true, $"has a copy of '{successor}' with 1 jobs");

        Assert.Equal((0, 1, 1), (former.Epoch, await pair.JobsOfAsync("a"), await pair.JobsOfAsync(successor)));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_person_lets_it_take_over_once(bool isStandby)
    {
        await using var pair = new ControllerPair();
        await HandOverAsync(pair, "b");
        ControllerOptions options = new()
        {
            Name = "a",
            IsStandby = isStandby,
            HasSuccessor = !isStandby,
            TakeOver = true,
        };

        var former = await pair.StartAsync(options, pair.Board, "is in charge");

        Assert.Equal((3, 0, false), (former.Epoch, await pair.JobsOfAsync("a"), options.TakeOver));
    }

    // The fleet has no agent, so no task shows the successor's epoch.
    private static async Task HandOverAsync(ControllerPair pair, string successor)
    {
        await pair.StartAsync("a", isStandby: false, "is in charge");
        await pair.StartAsync(successor, isStandby: true, "has a copy of 'a'");
        await pair.StopAsync("a");
        await pair.UntilAsync(() => pair.Log.Lines.Any(line => line.Contains($"'{successor}' is in charge", StringComparison.Ordinal)));
        await pair.SubmitAsync(successor);
        await pair.StopAsync(successor);
    }

    // Behaves as RabbitMQ does.
    private sealed class WithoutRetainedWildcards(MemoryBulletin board) : IBulletin
    {
        private readonly HashSet<Bulletin> _earlier = new(board.Posted, ReferenceEqualityComparer.Instance);

        public Task PostAsync(BulletinTopic topic, ReadOnlyMemory<byte> json, CancellationToken cancellationToken) =>
            board.PostAsync(topic, json, cancellationToken);

        public Task ClearAsync(BulletinTopic topic, CancellationToken cancellationToken) => board.ClearAsync(topic, cancellationToken);

        public async IAsyncEnumerable<Bulletin> WatchAsync(
            BulletinTopic topic,
            [EnumeratorCancellation] CancellationToken cancellationToken
        )
        {
            await foreach (var notice in board.WatchAsync(topic, cancellationToken))
            {
                if (topic.Agent is not null || !_earlier.Contains(notice))
                {
                    yield return notice;
                }
            }
        }

        public Task<Bulletin?> ReadAsync(BulletinTopic topic, TimeSpan bound, CancellationToken cancellationToken) =>
            board.ReadAsync(topic, bound, cancellationToken);
    }
}
