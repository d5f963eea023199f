using FlameEdge.Files;

namespace FlameEdge.Tests.Files;

public sealed class CallGuardTests
{
    [Fact]
    public void The_last_running_call_frees_the_memory_once()
    {
        var freed = 0;
        var guard = new CallGuard(this, () => freed++);
        var first = guard.Enter();
        var second = guard.Enter();

        guard.Close();
        first.Dispose();
        guard.Close();

        Assert.Throws<ObjectDisposedException>(() => guard.Enter());
        Assert.Equal(0, freed);
        second.Dispose();
        guard.Close();
        Assert.Equal(1, freed);
    }

    [Fact]
    public void No_call_of_many_threads_sees_freed_memory()
    {
        var freed = new int[2000];
        CallGuard[] guards = [.. freed.Select((_, at) => new CallGuard(this, () => Interlocked.Increment(ref freed[at])))];

        Parallel.For(0, guards.Length * 4, turn =>
        {
            var at = turn / 4;
            for (var call = 0; call < 20 && guards[at].TryEnter(); call++)
            {
                if (call == 10)
                {
                    guards[at].Close();
                }

                Assert.Equal(0, Volatile.Read(ref freed[at]));
                guards[at].Leave();
            }
        });

        Assert.All(freed, static count => Assert.Equal(1, count));
    }
}
