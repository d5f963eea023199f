using System.Runtime.CompilerServices;
using FlameEdge.Agent;
using Microsoft.Extensions.Time.Testing;

namespace FlameEdge.Tests.Agent;

/// <summary>Memory of ended workers.</summary>
public sealed class MemoryReturnTests
{
    [Fact]
    public async Task What_only_an_object_with_a_finalizer_still_refers_to_is_gone_afterwards()
    {
        var model = Forgotten();

        await MemoryReturn.Shared.MakeRoomAsync();

        Assert.False(model.IsAlive);
    }

    [Fact]
    public async Task All_that_ask_during_a_collection_share_the_next_one()
    {
        var stop = TestContext.Current.CancellationToken;
        var begun = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        using var mayEnd = new ManualResetEventSlim();
        var collections = 0;
        var memory = new MemoryReturn(
            () =>
            {
                Interlocked.Increment(ref collections);
                begun.TrySetResult();
                mayEnd.Wait(stop);
            },
            static () => true,
            TimeProvider.System
        );
        var first = memory.GiveBackAsync();
        await begun.Task.WaitAsync(stop);

        var later = Enumerable.Range(0, 200).Select(_ => memory.GiveBackAsync()).ToList();
        mayEnd.Set();
        await Task.WhenAll([first, .. later]);

        Assert.Equal(2, collections);
    }

    [Theory]
    [InlineData(true, 1)]
    [InlineData(false, 0)]
    public async Task Ended_work_forces_a_collection_only_in_an_own_program(bool ownsProcess, int expected)
    {
        var collections = 0;
        var memory = new MemoryReturn(() => collections++, () => ownsProcess, new FakeTimeProvider());

        await memory.GiveBackAsync();

        Assert.Equal(expected, collections);
    }

    [Theory]
    [InlineData(true, 45, new[] { 0, 10, 20, 30, 40 })]
    [InlineData(false, 2000, new[] { 0, 10, 30, 70, 150, 310, 630, 1270, 1910 })]
    public async Task A_waiting_worker_pauses_another_program_less_and_less_often(bool ownsProcess, int seconds, int[] expected)
    {
        var time = new FakeTimeProvider();
        List<int> collections = [];
        var memory = new MemoryReturn(() => collections.Add((int)(time.GetUtcNow() - time.Start).TotalSeconds), () => ownsProcess, time);

        for (var second = 0; second < seconds; second++)
        {
            await memory.MakeRoomAgainAsync();
            time.Advance(TimeSpan.FromSeconds(1));
        }

        Assert.Equal(expected, collections);
    }

    [Fact]
    public async Task A_waiting_worker_in_another_program_gets_the_memory_of_ended_work_at_once()
    {
        var collections = 0;
        var memory = new MemoryReturn(() => collections++, static () => false, new FakeTimeProvider());
        await memory.MakeRoomAgainAsync();

        await memory.GiveBackAsync();
        await memory.MakeRoomAgainAsync();

        Assert.Equal(2, collections);
    }

    // In a method of its own: no local refers to it any more.
    [MethodImpl(MethodImplOptions.NoInlining)]
    private static WeakReference Forgotten()
    {
        var values = new float[1_000_000];
        _ = new Session(values);
        return new WeakReference(values, trackResurrection: true);
    }

    private sealed class Session(float[] values)
    {
#pragma warning disable MA0055 // Native sessions have one: it is what the test is about.
        ~Session() => GC.KeepAlive(values);
#pragma warning restore MA0055
    }
}
