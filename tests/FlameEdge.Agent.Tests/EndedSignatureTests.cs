using System.Text;
using FlameEdge.Agent.Configuration;
using FlameEdge.Agent.Serving;
using FlameEdge.Channels;
using FlameEdge.Testing;
using Microsoft.Extensions.Logging.Abstractions;

namespace FlameEdge.Agent.Tests;

/// <summary>The broker sends a retained configuration again long after the certificate of its signer has ended.</summary>
public sealed class EndedSignatureTests : IDisposable
{
    private const string Ended = "the certificate is not valid now";

    private readonly TemporaryFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Fact]
    public void The_message_that_was_accepted_stays_accepted_after_a_restart()
    {
        Assert.Empty(Start().Take(Notice("a", new("desk", 5, "first", null))).Report.Refused);

        var present = Start().Take(Notice("a", new(null, 5, "first", Ended)));

        Assert.Empty(present.Report.Refused);
        Assert.Equal("a", present.Configuration.Settings.Labels["hall"]);
    }

    [Fact]
    public void Any_other_message_needs_a_valid_certificate()
    {
        Start().Take(Notice("a", new("desk", 5, "first", null)));

        var present = Start().Take(Notice("b", new(null, 6, "second", Ended)));

        Assert.Equal(Ended, Assert.Single(present.Report.Refused).Why);
        Assert.Equal("a", present.Configuration.Settings.Labels["hall"]);
    }

    [Fact]
    public void The_signer_must_still_be_an_operator()
    {
        Start().Take(Notice("a", new("desk", 5, "first", null)));

        var present = Start("other").Take(Notice("a", new(null, 5, "first", Ended)));

        Assert.Contains("not an operator", Assert.Single(present.Report.Refused).Why, StringComparison.Ordinal);
    }

    private static Bulletin Notice(string hall, NoticeSignature signature) =>
        new(BulletinTopic.OfFleet(new("press"), BulletinKind.Config), Encoding.UTF8.GetBytes($$$"""{"labels":{"hall":"{{{hall}}}"}}"""))
        {
            Signature = signature,
        };

    private RemoteConfiguration Start(string @operator = "desk")
    {
        var options = ConfigLayer.OfCommandLine([("name", "press", "--name"), ("state", _folder.Path, "--state")]);
        var local = new AgentConfiguration([options], new());
        var policy = new AgentPolicy
        {
            Controllers = ["boss"],
            Operators = [@operator],
            RequireSigned = true,
        };
        return new(local, policy, new(null, policy, new TestClock(), NullLogger.Instance));
    }
}
