using System.Runtime.CompilerServices;
using FlameEdge.Hosting.Agents;

namespace FlameEdge.Tests.Hosting.Agents;

/// <summary>Memory of ended workers.</summary>
public sealed class MemoryReturnTests
{
    [Fact]
    public async Task What_only_an_object_with_a_finalizer_still_refers_to_is_gone_afterwards()
    {
        var model = Forgotten();

        await MemoryReturn.Shared.GiveBackAsync();

        Assert.False(model.IsAlive);
    }

    [Fact]
    public async Task All_that_ask_during_a_collection_share_the_next_one()
    {
        var stop = TestContext.Current.CancellationToken;
        var begun = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        using var mayEnd = new ManualResetEventSlim();
        var collections = 0;
        var memory = new MemoryReturn(() =>
        {
            Interlocked.Increment(ref collections);
            begun.TrySetResult();
            mayEnd.Wait(stop);
        });
        var first = memory.GiveBackAsync();
        await begun.Task.WaitAsync(stop);

        var later = Enumerable.Range(0, 200).Select(_ => memory.GiveBackAsync()).ToList();
        mayEnd.Set();
        await Task.WhenAll([first, .. later]);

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
