namespace FlameEdge.Cli.Tests;

/// <summary>
/// Command lines as people type them: each fault is one line that names the word that is wrong and the one that was meant.
/// </summary>
public class CommandLineTests : Tool
{
    [Theory]
    [InlineData("there is no command 'runn' (did you mean 'run'?)", "runn", "job.yaml")]
    [InlineData("there is no command 'validate' (did you mean 'job validate'?)", "validate", "job.yaml")]
    [InlineData("there is no command 'valdate' (did you mean 'validate'?)", "job", "valdate")]
    [InlineData("there is no command 'Run' (did you mean 'run'?)", "Run", "job.yaml")]
    [InlineData("a command is missing; use validate", "job")]
    [InlineData("there is no option '--resum' (did you mean '--resume'?)", "run", "job.yaml", "--resum")]
    [InlineData("there is no option '--brokr' (did you mean '--broker'?)", "run", "--brokr", "localhost")]
    [InlineData("there is no option '--OUT' (did you mean '--out'?)", "run", "job.yaml", "--OUT=x")]
    [InlineData("--format is 'jsn', but must be one of json, table (did you mean 'json'?)", "run", "job.yaml", "--format", "jsn")]
    [InlineData("--port is 'x', but must be a whole number", "run", "job.yaml", "--port", "x")]
    [InlineData("--port 99999 is not a port", "run", "job.yaml", "--port", "99999")]
    public async Task A_mistyped_word_is_named_with_the_nearest_right_one(string says, params string[] args)
    {
        var (exit, output, error) = await RunAsync(args);

        Assert.Equal((ExitCode.BadJob, ""), (exit, output));
        Assert.StartsWith(says, error, StringComparison.Ordinal);
        Assert.Matches(@"\(\S+( \w+)* --help lists the options\)$", Assert.Single(error.TrimEnd().Split('\n')).TrimEnd());
    }

    [Fact]
    public async Task The_simulator_refuses_a_time_that_no_timer_can_wait()
    {
        var (exit, _, error) = await RunAsync(["sensor", "simulate", "esp32", "--broker", "localhost", "--for", "4294968"]);

        Assert.Equal(ExitCode.BadJob, exit);
        Assert.StartsWith("--for", error, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("--speed", "sensor", "simulate", "esp32", "--broker", "localhost", "--speed")]
    [InlineData("--dwell", "sensor", "simulate", "esp32", "--broker", "localhost", "--dwell")]
    [InlineData("--for", "sensor", "simulate", "esp32", "--broker", "localhost", "--for")]
    [InlineData("--timeout", "fleet", "list", "--broker", "localhost", "--timeout")]
    [InlineData("--days", "identity", "issue", "--days")]
    [InlineData("--isolated-rate", "canoe", "bench", "W1", "--isolated-rate")]
    public async Task A_decimal_comma_never_makes_another_number(string option, params string[] args)
    {
        foreach (var number in new[] { "1,5", "1,500" })
        {
            var (exit, _, error) = await RunAsync([.. args, number]);

            Assert.Equal(ExitCode.BadJob, exit);
            Assert.Contains(error.Split('\n'), line =>
                line.StartsWith(option, StringComparison.Ordinal) && line.Contains(number, StringComparison.Ordinal)
            );
        }
    }

    [Theory]
    [InlineData("run", "job.yaml", "--broker", "mqtt://operator:example-pw@127.0.0.1:1883")]
    [InlineData("run", "job.yaml", "--broker", "operator:example-pw@127.0.0.1:1883")]
    [InlineData("run", "job.yaml", "--broker", "mqtt://operator:an example-pw@127.0.0.1:1883")]
    [InlineData("run", "job.yaml", "--brokr", "mqtt://operator:example-pw@127.0.0.1:1883")]
    [InlineData("run", "mqtt://operator:example-pw@127.0.0.1:1883")]
    [InlineData("run", "job.yaml", "--password-file", "example-pw")]
    [InlineData("run", "job.yaml", "--pasword", "example-pw")]
    [InlineData("run", "--pasword", "example-pw", "a.csv", "--label", "state")]
    [InlineData("broker", "probe", "mqtt://operator:example-pw@127.0.0.1:1883")]
    [InlineData("topology", "expand", "job.yaml", "--set", "data=mqtt://operator:example-pw@127.0.0.1:1883")]
    [InlineData("config", "explain", "--set", "broker.url=mqtt://operator:example-pw@127.0.0.1:1883")]
    [InlineData("config", "explain", "--set", "brokr.url=mqtt://operator:example-pw@127.0.0.1:1883")]
    public async Task No_output_has_a_password(params string[] args)
    {
        var (exit, output, error) = await RunAsync(args);

        Assert.Equal(ExitCode.BadJob, exit);
        Assert.DoesNotContain("example-pw", output + error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_refused_broker_address_names_the_options_for_user_and_password()
    {
        var (_, _, error) = await RunAsync("run", "job.yaml", "--broker", "mqtt://operator:example-pw@127.0.0.1:1883");

        Assert.StartsWith("--broker mqtt://operator:***@127.0.0.1:1883 is not a broker address", error, StringComparison.Ordinal);
        Assert.Contains("--user and a file that holds the password with --password-file", error, StringComparison.Ordinal);
    }
}
