using System.Text;
using FlameEdge.Channels;

namespace FlameEdge.Tests.Control.Jobs;

/// <summary>JSON can hold half of a surrogate pair, and bytes that are no UTF-8. Its reader only throws when the text is used.</summary>
public sealed class HalfCharacterTests
{
    [Theory]
    [InlineData(""","description":"\ud800" """, 0)]
    [InlineData(""","description":"ÿ" """, 0)]
    [InlineData(""","parameters":{"\udc00":1}""", 0)]
    [InlineData(""","description":"\ud83d\ude00" """, 1)]
    public void A_job_is_only_taken_with_whole_characters(string more, int jobs)
    {
        var fleet = new ScriptedFleet();
        var json = Encoding.Latin1.GetBytes($$"""{"state":"running","text":{{ScriptedFleet.Job(more: more)}}}""");

        fleet.Core.Intake.Take(new(BulletinTopic.OfJob(new("demo"), new("desk"), BulletinKind.Desired), json), default);

        Assert.Equal(jobs, fleet.Review().Core.Lives.Count);
    }

    [Fact]
    public void A_notice_with_half_a_character_in_a_key_gets_no_time()
    {
        var json = """{"\ud800":1}"""u8.ToArray();

        Assert.Equal(json, NoticeTime.AddTo(BulletinTopic.OfFleet(new("a"), BulletinKind.State), json, default).ToArray());
    }
}
