namespace FlameEdge.Tests.Live.Troubles;

/// <summary>What a device has suffered does not hide what comes later.</summary>
public sealed class TroubleTests
{
    private static readonly int[] s_minutes = [15, 30, 60];

    public static TheoryData<Trouble> Troubles => [.. Enum.GetValues<Trouble>()];

    [Theory]
    [Trait("group", "all")]
    [MemberData(nameof(Troubles))]
    public async Task A_clear_fault_is_found_after_a_trouble(Trouble trouble)
    {
        for (var seed = 0; seed < 9; seed++)
        {
            await AssertFoundAsync(new(seed, TimeSpan.FromMinutes(s_minutes[seed % s_minutes.Length]), trouble));
        }
    }

    [Theory]
    [Trait("group", "all")]
    [MemberData(nameof(Troubles))]
    public async Task That_holds_for_rows_seconds_or_minutes_apart(Trouble trouble)
    {
        await AssertFoundAsync(new(10 + (int)trouble, TimeSpan.FromSeconds(10), trouble));
        await AssertFoundAsync(new(20 + (int)trouble, TimeSpan.FromMinutes(2), trouble));
    }

    // Checks that learn a new unit are young again, so another trouble can still hide a fault there.
    [Fact]
    [Trait("group", "all")]
    public async Task That_holds_after_two_troubles()
    {
        var troubles = Enum.GetValues<Trouble>().Except([Trouble.OtherUnit]).ToList();
        foreach (var (first, second) in troubles.SelectMany(first => troubles.Except([first]).Select(second => (first, second))))
        {
            await AssertFoundAsync(new(30 + (6 * (int)first) + (int)second, TimeSpan.FromMinutes(30), first, second));
        }
    }

    private static async Task AssertFoundAsync(TroubledMachine machine)
    {
        var alarms = await machine.PlayAsync();

        Assert.True(
            alarms.Any(alarm => alarm.IsUnusual && alarm.Began() >= machine.Fault.From && alarm.Began() <= machine.Fault.To),
            $"{machine}{alarms.Lines()}"
        );
    }
}
