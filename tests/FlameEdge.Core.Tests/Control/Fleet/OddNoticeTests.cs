using System.Text;
using FlameEdge.Channels;
using FlameEdge.Control.Fleet;
using FlameEdge.Control.Jobs;
using FlameEdge.Testing;
using FlameEdge.Tests.Agent;
using FlameEdge.Tests.Control.Jobs;

namespace FlameEdge.Tests.Control.Fleet;

/// <summary>Any client of the broker can write any notice. None of them ends a program, and a fleet goes on after each.</summary>
[Collection(VirtualClock.Alone)]
public class OddNoticeTests
{
    private const string Task =
        """{"epoch":1,"controller":"controller","revision":9"""
        + ""","jobs":[{"job":"study","generation":"0123456789ab","document":"HASH","desired":"run","leaseSeconds":15"""
        + ""","workers":{"trainer_0":1},"leased":["trainer_0"],"checkpoints":{"trainer_0":"HASH"}}],"isDraining":false}""";

    /// <summary>A kind of notice that controllers read, and a sound one.</summary>
    public static TheoryData<BulletinKind, string> OfFleet =>
        new()
        {
            {
                BulletinKind.Birth,
                """{"agent":"a","incarnation":2,"version":"v","hardware":{"architecture":"x64","cores":4,"memoryBytes":1000000000"""
                    + ""","freeStorageBytes":1000000000},"limits":{"workers":9,"trainingWindows":["22:00-06:00"]}"""
                    + ""","runtimes":{"onnx":"1"},"programs":["trainer","aggregator"]"""
                    + ""","datasets":[{"name":"d-0","rows":10,"labels":{"site":"north"}}],"datasetCount":1,"labels":{"site":"north"}"""
                    + ""","telemetry":{"motor":{"messages":9,"rows":{"ok":2},"dropped":{"malformed speed":1}}}}"""
            },
            { BulletinKind.Birth, """{"controller":"a","epoch":1,"session":"s","version":"v"}""" },
            {
                BulletinKind.State,
                """{"agent":"a","incarnation":1,"state":"busy","reason":"why","epoch":1,"revision":1"""
                    + ""","work":[{"job":"demo","generation":"0123456789ab","worker":"trainer_0","attempt":1"""
                    + ""","phase":"running","reason":"why","round":1}],"workCount":{"running":1}"""
                    + ""","config":{"hash":"a","refused":[{"key":"a","why":"b"}],"needsRestart":["a"]},"bytesToday":1}"""
            },
            { BulletinKind.Alive, """{"session":"s","connection":1,"state":"online","run":"r"}""" },
            { BulletinKind.Task, Task },
            { BulletinKind.Config, """{"draining":["b"]}""" },
        };

    public static TheoryData<BulletinKind, string> OfJob =>
        new()
        {
            {
                BulletinKind.State,
                """{"job":"demo","generation":"0123456789ab","state":"running","round":1,"rounds":5,"accuracy":0.5"""
                    + ""","evaluationRows":4,"matrix":{"classes":[{"name":"a","rows":2,"predicted":2,"right":1},"""
                    + """{"name":"b","rows":2,"predicted":2,"right":1}],"counts":[[1,1],[1,1]]}"""
                    + ""","workers":{"running":1},"controller":"controller","epoch":1,"request":"r","refusal":"no"}"""
            },
            { BulletinKind.Round, """{"state":"running","round":1,"accuracy":0.5,"reason":"why","evaluationRows":4}""" },
            {
                BulletinKind.Desired,
                """{"state":"running","text":{"job":"demo","topology":{"roles":[{"name":"trainer","isDataConsumer":true},"""
                    + """{"name":"aggregator"}],"channels":[{"name":"param","pair":["trainer","aggregator"]}]}"""
                    + ""","datasets":[{"name":"d-0"}],"rounds":{"count":5}},"files":{"m.onnx":"HASH"},"request":"r"}"""
            },
        };

    [Theory]
    [MemberData(nameof(OfFleet))]
    [Trait("group", "all")]
    public void A_controller_goes_on_after_any_notice_of_an_agent(BulletinKind kind, string sound) => AssertGoesOn(sound, (fleet, odd) =>
        {
            fleet.Post("a", kind, odd);
            fleet.Post("controller", kind, odd);
        });

    [Theory]
    [MemberData(nameof(OfJob))]
    [Trait("group", "all")]
    public void A_controller_goes_on_after_any_notice_on_a_job(BulletinKind kind, string sound) =>
        AssertGoesOn(sound, (fleet, odd) => fleet.PostOfJob("demo", "a", kind, Encoding.UTF8.GetString(odd)));

    [Fact]
    public async Task An_agent_takes_a_sound_task_after_any_other()
    {
        await using var bench = new AgentBench();
        var document = await bench.ServeAsync();
        await bench.StartAsync();

        foreach (var odd in OddNotices.Of(Task.Replace("HASH", document, StringComparison.Ordinal)))
        {
            await bench.Board.PostAsync(
                BulletinTopic.OfFleet(AgentBench.Edge, BulletinKind.Task),
                Encoding.UTF8.GetBytes(odd),
                TestContext.Current.CancellationToken
            );
        }

        await bench.TaskAsync(epoch: NoticeValues.Largest, revision: NoticeValues.Largest, AgentBench.Job(document, attempt: 2));
        await bench.UntilAsync(() => bench.Is("trainer_0", WorkPhase.Running), "the work does not run");
    }

    private static void AssertGoesOn(string sound, Action<ScriptedFleet, byte[]> post)
    {
        foreach (var odd in OddNotices.Of(sound.Replace("HASH", new string('a', 64), StringComparison.Ordinal)))
        {
            var fleet = new ScriptedFleet().Up(ScriptedFleet.Birth("a", "d-0")).Up(ScriptedFleet.Birth("b", "d-1"));
            fleet.Wish("demo", ScriptedFleet.Job());
            fleet.Pass(10);

            post(fleet, Encoding.UTF8.GetBytes(odd));
            fleet.Pass(1);
            fleet.Restart();
            fleet.Pass(10);

            Assert.True(fleet.Core.Epoch is > 0 and <= NoticeValues.Largest, odd);
            Assert.Contains("demo", fleet.Core.Lives.Keys);
            Assert.Equal(JobPhase.Deploying, fleet.Status().State);
        }
    }
}
