using System.Text;
using FlameEdge.Agent.Configuration;
using FlameEdge.Agent.Serving;
using FlameEdge.Channels;
using FlameEdge.Testing;
using Microsoft.Extensions.Logging.Abstractions;

namespace FlameEdge.Agent.Tests;

/// <summary>A restored or emptied broker does not cost an agent its configuration.</summary>
public sealed class KeptConfigurationTests : IDisposable
{
    private readonly TemporaryFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData("""{"labels":{"hall":"b"},"//posted":6}""", "c")]
    [InlineData("""{"labels":{"hall":"b"},"//posted":7}""", "b")]
    [InlineData("""{"labels":{"hall":"b"},"//posted":"soon"}""", "b")]
    [InlineData("""{"labels":{"hall":"b"}}""", "b")]
    public void Only_a_text_with_a_lower_number_is_refused_as_older(string text, string hall)
    {
        StartAndTake("""{"labels":{"hall":"c"},"//posted":7}""");

        var present = StartAndTake(text);

        Assert.Equal((hall, 7), (present.Configuration.Settings.Labels["hall"], present.Report.Posted));
        Assert.Equal(hall == "c" ? 1 : 0, present.Report.Refused.Count);
    }

    [Theory]
    [InlineData("")]
    [InlineData("{}")]
    public void The_previous_text_stays_and_can_be_posted_again(string next)
    {
        StartAndTake("""{"labels":{"hall":"c"},"//posted":7}""");
        StartAndTake(next);
        Assert.Empty(StartAndTake(next).Configuration.Settings.Labels);

        var present = StartAndTake(File.ReadAllText(_folder["config.previous.json"]));

        Assert.Equal("c", present.Configuration.Settings.Labels["hall"]);
    }

    private TopicConfiguration StartAndTake(string text)
    {
        var options = ConfigLayer.OfCommandLine([("name", "press", "--name"), ("state", _folder.Path, "--state")]);
        var config = new RemoteConfiguration(new([options], new()), new(), new(null, new(), new TestClock(), NullLogger.Instance));
        return config.Take(new(BulletinTopic.OfFleet(new("press"), BulletinKind.Config), Encoding.UTF8.GetBytes(text)));
    }
}
