using System.Text;
using FlameEdge.Channels;
using FlameEdge.Client.Jobs;
using FlameEdge.Control.Fleet;

namespace FlameEdge.Tests.Client.Jobs;

/// <summary>What a reader makes of the list of problems and of the controller's own messages.</summary>
public sealed class ProblemReadingTests
{
    private const string Birth = """{"controller":"a","epoch":2,"session":"now"}""";
    private const string Standby = """{"controller":"a","epoch":0,"session":"now","standby":true}""";

    [Theory]
    [InlineData(Birth, "online", "a now", true, "failed-job", null)]
    [InlineData("", "online", "a now", true, "failed-job", null)] // A person may not read the birth.
    [InlineData(Birth, "lost", "a now", true, "dead-controller failed-job", "may be out of date")]
    [InlineData(Birth, "online", "a now", false, "dead-controller failed-job", "may be out of date")]
    [InlineData(Standby, "online", "a before", true, "dead-controller failed-job", "may be out of date")]
    [InlineData(Birth, "lost", null, true, "dead-controller", "failed jobs and faults of models are not shown")]
    [InlineData(Birth, "online", null, true, "", "Check that the broker lets it write")]
    [InlineData(Birth, "online", "a before", true, "", "Check that the broker lets it write")]
    [InlineData("", "online", "a before", true, "", "Check that the broker lets it write")]
    [InlineData(Birth, "online", "b other", true, "", "from the controller 'b'")]
    public void Only_the_list_of_a_working_controller_is_without_doubt(
        string birth,
        string alive,
        string? list,
        bool isAnswering,
        string kinds,
        string? doubt
    )
    {
        var report = new ProblemReading(NoticesOf(birth, alive, list), new("a"), SenderRules.Open).Report(isAnswering);

        Assert.Equal(kinds, string.Join(' ', report.Problems.Select(static problem => problem.Kind)));
        Assert.Equal((report.Problems.Count, doubt is null), (report.Count, report.Doubt is null));
        Assert.Contains(doubt ?? string.Empty, report.Doubt ?? string.Empty, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("a", null, "it is not signed")]
    [InlineData("a", "gw-1", "it is signed by 'gw-1'")]
    [InlineData("gw-1", "gw-1", "the policy lists no controller 'gw-1'")]
    public void A_list_that_the_policy_does_not_allow_is_ignored_with_the_reason(string sender, string? signer, string why)
    {
        var notices = NoticesOf(Birth, "online", $"{sender} now");
        notices[ProblemList.Topic] = notices[ProblemList.Topic] with { Signature = signer is null ? null : new(signer, 1, "", null) };

        var reading = new ProblemReading(notices, new("a"), new() { Controllers = ["a"], RequireSigned = true });

        Assert.True(reading.IsListRejected);
        Assert.Empty(reading.Report().Problems);
        Assert.Contains(why, reading.Report().Doubt, StringComparison.Ordinal);
    }

    private static Dictionary<BulletinTopic, Bulletin> NoticesOf(string birth, string alive, string? list)
    {
        string[] texts =
        [
            list?.Split(' ') is [var controller, var session]
                ? $$"""
                    {"controller":"{{controller}}","epoch":2,"session":"{{session}}","revision":1,"count":1,
                     "problems":[{"kind":"failed-job","job":"wear","text":"it has failed"}]}
                    """
                : string.Empty,
            birth,
            $$"""{"session":"now","connection":1,"state":"{{alive}}"}""",
        ];
        return ProblemReading
            .TopicsOf(new("a"))
            .Zip(texts, static (topic, text) => new Bulletin(topic, Encoding.UTF8.GetBytes(text)))
            .ToDictionary(static notice => notice.Topic);
    }
}
