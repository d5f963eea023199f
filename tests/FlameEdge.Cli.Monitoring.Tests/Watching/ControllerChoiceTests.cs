using System.Text;
using FlameEdge.Channels;
using FlameEdge.Cli.Watching;
using FlameEdge.Topology;

namespace FlameEdge.Cli.Tests.Watching;

/// <summary>A gateway starts a controller only if that takes nothing from the fleet.</summary>
public sealed class ControllerChoiceTests
{
    private static readonly AgentId s_usual = new("controller");

    [Theory]
    [InlineData(false, false, false, null)]
    [InlineData(false, true, true, null)]
    [InlineData(false, true, false, "The controller that has the job 'cnc' does not run")]
    [InlineData(true, true, false, ControllerChoice.Elsewhere)]
    [InlineData(true, true, true, ControllerChoice.Elsewhere + " It does not know the jobs of this gateway")]
    public void Jobs_stay_with_the_gateway_that_has_them(bool isAnswering, bool isJobRetained, bool hasJobs, string? obstacle)
    {
        var job = new Bulletin(BulletinTopic.OfJob(new("cnc"), s_usual, BulletinKind.State), isJobRetained ? "{}"u8.ToArray() : []);

        var found = new ControllerChoice([BirthOf("controller"), job], s_usual).Obstacle(isAnswering, hasJobs);

        Assert.Equal(obstacle is null, found is null);
        Assert.StartsWith(obstacle ?? string.Empty, found ?? string.Empty, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("starting", false, false)]
    [InlineData("running", false, false)]
    [InlineData("waiting", false, false)]
    [InlineData("paused", false, false)]
    [InlineData("running", true, true)]
    [InlineData("done", false, true)]
    [InlineData("failed", false, true)]
    public void The_workers_of_agents_show_a_job_that_the_broker_has_forgotten(string phase, bool hasJobs, bool mayStart)
    {
        var work = $$"""{"job":"cnc","generation":"0123456789ab","worker":"site_0","attempt":1,"phase":"{{phase}}"}""";
        var json = $$"""{"agent":"gw-2","incarnation":2,"state":"ready","work":[{{work}}]}""";
        var state = new Bulletin(BulletinTopic.OfFleet(new("gw-2"), BulletinKind.State), Encoding.UTF8.GetBytes(json));

        var found = new ControllerChoice([state], s_usual).Obstacle(isAnswering: false, hasJobs);

        Assert.Equal(mayStart ? null : "The controller that has the job 'cnc' does not run", found?.Split('.')[0]);
    }

    [Theory]
    [InlineData(false, false, false)]
    [InlineData(false, true, true)]
    [InlineData(true, false, true)]
    public void A_stored_job_counts_only_if_the_broker_has_forgotten_the_controller(bool isRemembered, bool hasJobs, bool mayStart)
    {
        var choice = new ControllerChoice(isRemembered ? [BirthOf("controller")] : [], s_usual)
        {
            Stored = [new(new("cnc"), "0123456789ab")],
        };

        var found = choice.Obstacle(isAnswering: false, hasJobs);

        Assert.Equal(mayStart ? null : "The controller that has the job 'cnc' does not run", found?.Split('.')[0]);
    }

    [Fact]
    public void A_controller_of_another_name_is_never_replaced() =>
        Assert.StartsWith(
            "The fleet has the controller 'boss'",
            new ControllerChoice([BirthOf("boss")], s_usual).Obstacle(isAnswering: false, hasJobs: true),
            StringComparison.Ordinal
        );

    private static Bulletin BirthOf(string name) =>
        new(
            BulletinTopic.OfFleet(new(name), BulletinKind.Birth),
            Encoding.UTF8.GetBytes($$"""{"controller":"{{name}}","epoch":3,"session":"a1"}""")
        );
}
