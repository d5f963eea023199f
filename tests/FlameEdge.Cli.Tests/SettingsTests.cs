using FlameEdge.Testing;

namespace FlameEdge.Cli.Tests;

/// <summary>Options that a file or variables give. Each command is a process of its own, since variables are a process's.</summary>
[Trait("group", "broker")]
public sealed class SettingsTests : IDisposable
{
    private readonly TemporaryFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData("--broker mqtt://127.0.0.1:1", "127.0.0.1:1 ")]
    [InlineData("", "127.0.0.1:2 ")]
    [InlineData("", "127.0.0.1:3 ", "FLAMEEDGE_BROKER", "")]
    public async Task The_command_line_wins_over_a_variable_and_that_over_the_file(
        string written,
        string met,
        string variable = "FLAMEEDGE_BROKER",
        string value = "mqtt://127.0.0.1:2"
    )
    {
        File.WriteAllText(
            _folder["flame-edge.json"],
            """{ "// where": "the plant", "broker": "mqtt://127.0.0.1:3", "caFile": "no.pem", "controller": "boss" }"""
        );

        (await AskAsync($"job list {written} --timeout 0.2", (variable, value))).IsRefusal(
            ExitCode.BrokerUnreachable,
            $"cannot reach the broker at {met}"
        );
    }

    [Theory]
    [InlineData("""{ "brocker": "mqtt://h" }""", "unknown key 'brocker'; known are broker, ")]
    [InlineData("""{ "broker": ["mqtt://h"] }""", "broker is a list, but must be a text")]
    [InlineData("""{ "broker": "http://h" }""", "--broker http://h")]
    [InlineData("[]", "the settings must be a JSON object")]
    [InlineData("{", "plant.json")]
    public async Task A_named_file_that_cannot_be_used_is_refused_in_one_line(string text, string message)
    {
        File.WriteAllText(_folder["plant.json"], text);

        (await AskAsync("job list --config plant.json")).IsRefusal(ExitCode.BadJob, message);
        (await AskAsync("job list", ("FLAMEEDGE_CONFIG", "plant.json"))).IsRefusal(ExitCode.BadJob, message);
    }

    [Fact]
    public async Task A_named_file_that_is_missing_is_refused() =>
        (await AskAsync("job list", ("FLAMEEDGE_CONFIG", "gone.json"))).IsRefusal(
            ExitCode.BadJob,
            "the settings file gone.json cannot be read"
        );

    [Fact]
    public async Task Files_are_found_beside_the_settings_and_a_job_of_the_same_name_is_none()
    {
        Directory.CreateDirectory(_folder["plant"]);
        File.WriteAllText(_folder["plant", "desk.json"], """{ "broker": "mqtts://127.0.0.1:1", "caFile": "ca.pem" }""");
        File.WriteAllText(_folder["flame-edge.json"], """{ "job": "demo" }""");

        (await AskAsync("job list --config plant/desk.json")).IsRefusal(ExitCode.BrokerUnreachable, _folder["plant", "ca.pem"]);
        (await AskAsync("job list")).IsRefusal(ExitCode.BadJob, "'--broker' is required");
    }

    [Fact]
    public async Task A_run_of_ones_own_takes_no_broker_from_elsewhere() =>
        (await AskAsync("run job.json", ("FLAMEEDGE_BROKER", "http://nowhere"))).IsRefusal(ExitCode.BadJob, "job.json");

    private async Task<Outcome> AskAsync(string command, params (string Name, string Value)[] variables)
    {
        var tool = Path.Combine(AppContext.BaseDirectory, "flame-edge.dll");
        await using var process = RunningProgram.Start(
            "/bin/sh",
            ["-c", $"cd '{_folder.Path}' && exec dotnet '{tool}' {command}"],
            environment =>
            {
                foreach (var (name, value) in variables)
                {
                    environment[name] = value;
                }
            }
        );
        var (code, output, error) = await process.EndAsync();
        return new(code, output, error);
    }
}
