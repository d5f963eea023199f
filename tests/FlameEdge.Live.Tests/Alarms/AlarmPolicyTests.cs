using FlameEdge.Live.Detecting;
using FlameEdge.Live.Devices.Alarms;
using FlameEdge.Live.Devices.Incidents;

namespace FlameEdge.Tests.Live.Alarms;

/// <summary>The policy's decisions as tables. The values are names, because their types are internal.</summary>
public sealed class AlarmPolicyTests
{
    private static readonly Dictionary<string, Assessments> s_found = new(StringComparer.Ordinal)
    {
        ["normal"] = default,
        ["pending"] = new(new(Severity.Pending, null, ReasonCodes.None), default, default),
        ["range"] = new(On(ReasonCodes.Range), default, default),
        ["clearing"] = new(On(ReasonCodes.Range) with { Severity = Severity.Clearing }, default, default),
        ["week"] = new(On(ReasonCodes.Week), default, default),
        ["drift"] = new(On(ReasonCodes.Drift), default, default),
        ["stuck"] = new(On(ReasonCodes.Stuck), default, default),
        ["gross"] = new(On(ReasonCodes.Range), new(Severity.Normal, null, ReasonCodes.Gross | ReasonCodes.RecentlyGross), default),
        ["gross, checks off"] = new(default, new(Severity.Normal, null, ReasonCodes.Gross | ReasonCodes.RecentlyGross), default),
        ["held"] = new(default, Held, default),
        ["held, then range"] = new(On(ReasonCodes.Range, hour: 20), Held, default),
        ["held, then a band"] = new(On(ReasonCodes.Range, hour: 20), Held, default, HasSpectrum: true),
        ["rise"] = new(default, default, On(ReasonCodes.Rise)),
        ["rise, standing"] = new(default, default, On(ReasonCodes.Rise | ReasonCodes.Standstill)),
    };

    private static Assessment Held => On(ReasonCodes.Gross | ReasonCodes.RecentlyGross | ReasonCodes.OftenGross | ReasonCodes.HeldLevel);

    [Theory]
    [InlineData("normal", "None", "Clear")]
    [InlineData("pending", "None", "Clear")]
    [InlineData("gross, checks off", "None", "Clear")]
    [InlineData("range", "None", "Raise")]
    [InlineData("held", "None", "Raise")]
    [InlineData("rise", "None", "Raise")]
    [InlineData("range", "FalseAlarm", "Clear")]
    public void An_anomaly_that_has_lasted_raises_an_alarm_unless_it_is_a_known_false_one(string found, string feedback, string action) =>
        Assert.Equal(action, $"{AlarmPolicy.Decide(s_found[found], Enum.Parse<AlarmFeedback>(feedback), null)}");

    [Theory]
    [InlineData("clearing", "Same", "None", "Raise")]
    [InlineData("range", "Other", "None", "Raise")]
    [InlineData("range", "Standstill", "None", "Rest")]
    [InlineData("week", "Other", "None", "Rest")]
    [InlineData("week", "OtherWithAnomaly", "None", "Raise")]
    [InlineData("week", "Overdue", "None", "Raise")]
    [InlineData("held", "Other", "None", "Raise")]
    [InlineData("rise", "Other", "None", "Raise")]
    [InlineData("rise, standing", "Other", "None", "Rest")]
    [InlineData("gross, checks off", "Same", "Normal", "Raise")]
    [InlineData("gross, checks off", "Other", "None", "Rest")]
    [InlineData("normal", "Same", "Unchecked", "Keep")]
    [InlineData("normal", "Same", "None", "Rest")]
    [InlineData("normal", "Same", "Normal", "Clear")]
    [InlineData("normal", "Other", "Removed", "Clear")]
    [InlineData("normal", "Overdue", "Overdue", "Clear")]
    public void An_open_alarm_follows_the_mode_and_the_recovery(string found, string mode, string recovery, string action)
    {
        var open = new OpenAlarm(Enum.Parse<ModeMatch>(mode), Enum.Parse<Recovery>(recovery));

        Assert.Equal(action, $"{AlarmPolicy.Decide(s_found[found], AlarmFeedback.None, open)}");
    }

    [Fact]
    public void An_acknowledged_alarm_goes_on_while_its_value_stays()
    {
        var open = new OpenAlarm(ModeMatch.Same, Recovery.Normal, HasStayed: true);

        Assert.Equal(AlarmAction.Raise, AlarmPolicy.Decide(default, AlarmFeedback.Acknowledged, open));
        Assert.Equal(AlarmAction.Clear, AlarmPolicy.Decide(default, AlarmFeedback.Acknowledged, open with { HasStayed = false }));
        Assert.Equal(AlarmAction.Clear, AlarmPolicy.Decide(default, AlarmFeedback.None, open));
    }

    [Fact]
    public void A_gross_value_alone_wakes_no_resting_alarm() =>
        Assert.Equal(
            AlarmAction.Rest,
            AlarmPolicy.Decide(s_found["gross, checks off"], AlarmFeedback.None, new(ModeMatch.Same, Recovery.None, IsResting: true))
        );

    [Theory]
    [InlineData("range", "None", true, false)]
    [InlineData("range", "Fault", false, false)]
    [InlineData("drift", "None", false, false)]
    [InlineData("stuck", "None", false, false)]
    [InlineData("gross", "None", false, true)]
    [InlineData("gross", "Fault", false, false)]
    [InlineData("rise", "None", false, true)]
    [InlineData("held, then range", "None", true, true)]
    public void The_baseline_learns_only_a_small_change_without_feedback(string found, string feedback, bool mayLearn, bool needsFeedback)
    {
        var given = Enum.Parse<AlarmFeedback>(feedback);

        Assert.Equal(mayLearn, AlarmPolicy.MayLearn(s_found[found], given));
        Assert.Equal(needsFeedback, AlarmPolicy.NeedsFeedback(s_found[found], given, isAway: false));
    }

    [Theory]
    [InlineData("range", "Learned", true)]
    [InlineData("held, then range", "Learned", false)]
    [InlineData("range", "Normal", false)]
    [InlineData("normal", "Normal", true)]
    [InlineData("normal", "Unchecked", false)]
    public void A_problem_is_over_once_it_is_normal_or_learned(string found, string recovery, bool isOver) =>
        Assert.Equal(isOver, AlarmPolicy.IsProblemOver(s_found[found], Enum.Parse<Recovery>(recovery)));

    [Theory]
    [InlineData("range", true, false, false, null)]
    [InlineData("stuck", true, true, false, null)]
    [InlineData("drift", false, false, false, "drift")]
    [InlineData("rise", false, false, false, null)]
    [InlineData("held", false, true, false, "level")]
    [InlineData("held, then range", false, false, true, null)]
    [InlineData("held, then a band", false, false, false, null)]
    public void The_reasons_decide_the_rest(
        string found,
        bool maySuppress,
        bool restartsAcceptance,
        bool hasFurtherFault,
        string? remaining
    )
    {
        Assert.Equal(maySuppress, AlarmPolicy.MaySuppress(s_found[found]));
        Assert.Equal(restartsAcceptance, AlarmPolicy.RestartsAcceptance(s_found[found]));
        Assert.Equal(hasFurtherFault, AlarmPolicy.HasFurtherFault(s_found[found]));
        Assert.Equal(remaining, AlarmPolicy.RemainingCheck(s_found[found]));
    }

    private static Assessment On(ReasonCodes reasons, int hour = 0) => new(Severity.Alarm, TimeSpan.FromHours(hour), reasons);
}
