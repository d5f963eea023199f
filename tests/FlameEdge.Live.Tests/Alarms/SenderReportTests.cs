using static FlameEdge.Tests.Live.Alarms.PlayedPlant;

namespace FlameEdge.Tests.Live.Alarms;

/// <summary>Faults whose end is never sent, and devices with several reports of their availability.</summary>
public sealed class SenderReportTests
{
    private const string Hub = "'topic':'hub','is':['offline']";

    [Theory]
    [InlineData("'is':[true]")]
    [InlineData("'not':[false]")]
    public async Task A_fault_ends_when_it_is_no_longer_sent_and_the_next_one_is_a_new_alarm(string values)
    {
        var agent = Of("'states':['smoke']", $"'alarm':{{'when':{{'smoke':{{{values},'endsAfter':'3m'}}}}}}");

        await agent.PlayAsync(10 * Minute, 2 * Minute, () => agent.Say($"'smoke':true"));
        await agent.RestartAsync();
        Assert.Empty(agent.Ended);

        await agent.PlayAsync(5 * Minute, Minute, () => agent.Send("plant/a", """{"smoke":true}""", isRetained: true));
        Assert.Null(agent.Alarm("a"));

        await agent.SayAsync($"'smoke':true");
        Assert.Equal(2, agent.Raised.Count);
    }

    [Theory]
    [InlineData("{'is':[true],'endsAfter':'soon'}")]
    [InlineData("{'is':[true],'not':[false]}")]
    [InlineData("{'endsAfter':'3m'}")]
    public void A_wrong_rule_is_refused(string rule) =>
        Assert.EndsWith(
            "alarm.when.smoke",
            Assert.Single(Monitors($"'alarm':{{'when':{{'smoke':{rule}}}}}").Refused).Key,
            StringComparison.Ordinal
        );

    [Theory]
    [InlineData("all", "hub-", true)]
    [InlineData("all", "link- hub+", true)]
    [InlineData("all", "link- hub- hub+ link+", false)]
    [InlineData("any", "link+ hub-", false)]
    [InlineData("any", "link- hub-", true)]
    [InlineData("latest", "link- hub+", false)]
    public async Task The_mode_says_which_reports_make_a_device_offline(string mode, string reports, bool isOffline)
    {
        var agent = Of($"'states':['leak'],'offlineWhen':{{'a':{{{Hub},'mode':'{mode}','others':[{{'topic':'link','is':['offline']}}]}}}}");

        Assert.Equal(isOffline, await IsOfflineAsync(agent, reports));
    }

    [Fact]
    public async Task A_bridge_that_returns_does_not_end_the_report_of_a_device()
    {
        var agent = Of($"'states':['leak'],'offlineTopic':'links/+','offlineWhen':{{'a':{{{Hub}}}}}");

        Assert.True(await IsOfflineAsync(agent, "links/a- hub- hub+"));
    }

    private static async Task<bool> IsOfflineAsync(PlayedAgent agent, string reports)
    {
        await agent.SayAsync($"'leak':false");
        foreach (var report in reports.Split(' '))
        {
            await agent.PlayAsync(2 * Minute, 2 * Minute, () => agent.Send(report[..^1], report[^1] == '+' ? "online" : "offline"));
        }

        await agent.PlayAsync(5 * Minute, Minute);
        return agent.Alarm("a") is not null;
    }
}
