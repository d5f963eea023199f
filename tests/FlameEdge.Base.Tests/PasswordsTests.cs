using FlameEdge.Diagnostics;
using FlameEdge.Topology;

namespace FlameEdge.Tests;

public class PasswordsTests
{
    [Theory]
    [InlineData("mqtt://operator:example-pw@127.0.0.1:1883", "mqtt://operator:***@127.0.0.1:1883")]
    [InlineData("operator:example-pw@host", "operator:***@host")]
    [InlineData("cannot reach 'mqtts://a.b:p@ss:w/rd@host:8883': refused", "cannot reach 'mqtts://a.b:***@host:8883': refused")]
    [InlineData("--set data=http://u:secret@host/x.csv: no file", "--set data=http://u:***@host/x.csv: no file")]
    [InlineData("x 'u:it's@host' y", "x 'u:***@host' y")]
    [InlineData("http://:secret@host", "http://:***@host")]
    [InlineData("{\"url\":\"mqtt://u:secret@host\",\"mail\":\"a@b\"}", "{\"url\":\"mqtt://u:***@host\",\"mail\":\"a@b\"}")]
    [InlineData("mqtt://a:one@h, mqtt://b:two@h", "mqtt://a:***@h, mqtt://b:***@h")]
    [InlineData("mqtt://a:one@h:1,mqtt://b:two@h:2", "mqtt://a:***@h:1,mqtt://b:***@h:2")]
    [InlineData("mqtts://h:1,mqtts://b:t,wo@h:2,mqtts://h:3", "mqtts://h:1,mqtts://b:***@h:2,mqtts://h:3")]
    public void A_password_in_an_address_is_hidden(string text, string shown) => Assert.Equal(shown, Passwords.Hide(text));

    [Theory]
    [InlineData("press.csv:3:1: column 'a@b' holds 'x'")]
    [InlineData("C:\\press@work\\a.csv does not exist")]
    [InlineData("/data/me@work/job.yaml:3:1: unknown key")]
    [InlineData("mqtt://host:1883 and user@host")]
    [InlineData("{\"path\":\"a@b\"}")]
    [InlineData("")]
    public void All_else_stays(string text) => Assert.Equal(text, Passwords.Hide(text));

    [Fact]
    public void No_error_and_no_problem_of_a_job_shows_one()
    {
        var found = new SpecProblems();
        found.Add(new SpecPosition("--set data=mqtt://u:secret@host"), "'mqtt://u:secret@host' is no file");

        Assert.Equal("--set data=mqtt://u:***@host: 'mqtt://u:***@host' is no file", found.All[0].ToString());
        Assert.Equal("no broker at mqtt://u:***@host", new ChannelException("no broker at mqtt://u:secret@host").Message);
    }

    [Fact]
    public void A_long_text_takes_time_in_proportion()
    {
        var text = string.Concat(Enumerable.Repeat("//a:", 250_000)) + " @";

        Assert.Equal(text, Passwords.Hide(text));
    }
}
