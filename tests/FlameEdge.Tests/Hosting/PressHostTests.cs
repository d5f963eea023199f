using System.Diagnostics;
using FlameEdge.Agent;
using FlameEdge.Diagnostics;
using FlameEdge.Testing;
using FlameEdge.Testing.Channels;

namespace FlameEdge.Tests.Hosting;

/// <summary>samples/press-host as a program, which a service manager starts and stops.</summary>
[Trait("group", "all")]
public sealed class PressHostTests : IDisposable
{
    private static readonly string s_program = Path.Combine(AppContext.BaseDirectory, "press-host.dll");
    private readonly TemporaryFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Fact]
    [Trait("long", "reaction-times")]
    public async Task It_stops_within_five_seconds_and_finds_its_job_again()
    {
        var port = FreePort.Find();
        var job = Path.Combine(SharedData.RepositoryRoot, "samples", "press-host", "job.yaml");
        await using (var first = Start(port))
        {
            await first.SaidAsync("hall-3 has joined the fleet");
            await using (var client = PatientClient.At($"mqtt://127.0.0.1:{port}"))
            {
                await client.SubmitAsync(job, cancellationToken: TestContext.Current.CancellationToken);
                await foreach (var status in client.WatchJobAsync("presses", TestContext.Current.CancellationToken))
                {
                    Assert.InRange(status.Accuracy ?? 1, 0.5, 1);
                }
            }

            var start = Stopwatch.GetTimestamp();
            first.Signal("TERM");
            Assert.Equal(ExitCode.Ok, (await first.EndAsync()).Code);
            TimeTaken.AtMost(TimeSpan.FromSeconds(5), start);
        }

        await using var second = Start(port);
        await second.SaidAsync("hall-3 has joined the fleet");
        await using var again = PatientClient.At($"mqtt://127.0.0.1:{port}");
        Assert.Equal(10, await Eventually.ValueAsync(() => RoundAsync(again), static round => round is not null));
    }

    [Fact]
    public async Task A_service_that_fails_ends_the_program_with_the_code_of_the_cause()
    {
        await using var program = Start(FreePort.Find(), "--FlameEdge:Agent:state=/dev/null/agent");

        Assert.Equal(ExitCode.BadState, (await program.EndAsync()).Code);
    }

    // The new broker is empty until the controller has posted its jobs again.
    private static async Task<int?> RoundAsync(FlameEdgeClient client)
    {
        try
        {
            return (await client.WatchJobAsync("presses", TestContext.Current.CancellationToken).FirstAsync()).Round;
        }
        catch (TopologyException)
        {
            return null;
        }
    }

    private RunningProgram Start(int port, params string[] more) =>
        RunningProgram.Start(
            s_program,
            [
                $"--FlameEdge:Broker:Port={port}",
                $"--FlameEdge:Agent:state={_folder["agent"]}",
                $"--FlameEdge:Controller:State={_folder["controller"]}",
                .. more,
            ]
        );
}
