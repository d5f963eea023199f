using FlameEdge.Live.Detecting;

namespace FlameEdge.Tests.Live.Detecting;

public sealed class HeldStateTests
{
    private static TimeSpan At(int second) => TimeSpan.FromSeconds(second);

    [Fact]
    public void A_state_changes_only_after_it_has_lasted()
    {
        var state = new HeldState(At(30), At(60));

        Assert.False(state.Update(true, At(0)));
        Assert.False(state.Update(true, At(29)));
        Assert.True(state.Update(true, At(30)));
        Assert.Equal(At(0), state.Since);

        Assert.True(state.Update(false, At(40)));
        Assert.True(state.Update(true, At(99)));
        Assert.True(state.Update(false, At(100)));
        Assert.True(state.Update(false, At(159)));
        Assert.False(state.Update(false, At(160)));
        Assert.Null(state.Since);
    }

    [Fact]
    public void An_interruption_starts_the_time_anew()
    {
        var state = new HeldState(At(30), At(60));

        state.Update(true, At(0));
        state.Update(false, At(20));
        state.Update(true, At(25));

        Assert.False(state.Update(true, At(54)));
        Assert.True(state.Update(true, At(55)));
    }

    [Fact]
    public void Without_a_delay_it_changes_at_once()
    {
        var state = new HeldState(TimeSpan.Zero, TimeSpan.Zero);

        Assert.True(state.Update(true, At(1)));
        Assert.False(state.Update(false, At(1)));
    }
}
