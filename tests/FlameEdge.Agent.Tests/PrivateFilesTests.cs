using System.Diagnostics;
using FlameEdge.Testing;
using FlameEdge.Testing.Channels;

namespace FlameEdge.Agent.Tests;

/// <summary>
/// What an agent keeps on its device is its owner's alone. It runs as a process of its own, since a umask is a process's.
/// </summary>
[Trait("group", "all")]
public sealed class PrivateFilesTests : IDisposable
{
    private const UnixFileMode Everybody = (UnixFileMode)0x1FF;
    private const UnixFileMode Others = (UnixFileMode)0x3F;
    private const UnixFileMode OthersWrite = UnixFileMode.GroupWrite | UnixFileMode.OtherWrite;
    private readonly TemporaryFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Fact]
    public async Task Whatever_the_umask_others_read_nothing_and_what_an_older_version_left_is_tightened()
    {
        Assert.SkipWhen(OperatingSystem.IsWindows(), "Windows keeps other rights");
        Make("state", "jobs", "old.1a2b", "files");
        var model = Make("state", "jobs", "old.1a2b", "files", "model");

        await RunAsync();

        Assert.False(RightsOf(model).HasFlag(UnixFileMode.OtherRead));
        Assert.All(
            Directory.EnumerateFileSystemEntries(_folder["state"], "*", SearchOption.AllDirectories).Append(_folder["state"]),
            path => Assert.Equal(UnixFileMode.None, RightsOf(path) & Others)
        );
    }

    [Fact]
    public async Task Who_brings_data_still_gets_there_and_nowhere_else()
    {
        Assert.SkipWhen(OperatingSystem.IsWindows(), "Windows keeps other rights");
        var data = Make("state", "data");
        var results = Make("state", "results");

        await RunAsync();

        Assert.Equal(Everybody, RightsOf(data));
        Assert.Equal(UnixFileMode.None, RightsOf(results) & Others);
        Assert.Equal(UnixFileMode.GroupExecute | UnixFileMode.OtherExecute, RightsOf(_folder["state"]) & Others);
    }

    [Fact]
    public async Task A_folder_of_another_user_keeps_its_rights()
    {
        Assert.SkipUnless(Environment.UserName == "root", "only root gives folders away");
        var data = Make("state", "data");
        foreach (var (program, arguments) in new[] { ("chmod", new[] { "755", data }), ("chown", ["nobody", data]) })
        {
            using var change = Process.Start(program, arguments);
            await change.WaitForExitAsync(TestContext.Current.CancellationToken);
        }

        await RunAsync();

        Assert.Equal(Everybody & ~OthersWrite, RightsOf(data));
        Assert.True(RightsOf(_folder["state"]).HasFlag(UnixFileMode.OtherExecute));
    }

    [Fact]
    public async Task Other_things_in_a_folder_that_was_named_for_the_state_are_left_alone()
    {
        Assert.SkipWhen(OperatingSystem.IsWindows(), "Windows keeps other rights");
        var letters = Make("state", "letters");

        await RunAsync();

        Assert.Equal((Everybody, Everybody), (RightsOf(letters), RightsOf(_folder["state"])));
        Assert.Equal(UnixFileMode.None, RightsOf(_folder["state", "agent"]) & Others);
    }

    private static UnixFileMode RightsOf(string path) => OperatingSystem.IsWindows() ? default : File.GetUnixFileMode(path);

    /// <summary>A folder, and those above it, with all rights for everybody.</summary>
    private string Make(params string[] parts)
    {
        for (var depth = 1; depth <= parts.Length; depth++)
        {
            var path = _folder[parts[..depth]];
            if (!OperatingSystem.IsWindows() && !Directory.Exists(path))
            {
                Directory.CreateDirectory(path);
                File.SetUnixFileMode(path, Everybody);
            }
        }

        return _folder[parts];
    }

    /// <summary>Runs an agent until it has joined a fleet.</summary>
    private async Task RunAsync()
    {
        var program = Path.Combine(AppContext.BaseDirectory, "flame-edge-agent.dll");
        await using var broker = await Mosquitto.StartAsync();
        await using var agent = RunningProgram.Start(
            "/bin/sh",
            [
                "-c",
                $"umask 000; exec dotnet '{program}' serve --broker mqtt://127.0.0.1:{broker.Port} --name edge-1 --state '{_folder["state"]}'",
            ]
        );

        // Its state is open by then, and it hears signals.
        await agent.SaidAsync("has joined the fleet");
        agent.Signal("TERM");
        Assert.Equal(ExitCode.Ok, (await agent.EndAsync()).Code);
    }
}
