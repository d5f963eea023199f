using FlameEdge.Agent.Files;
using FlameEdge.Mqtt.Access;
using FlameEdge.Testing;

namespace FlameEdge.Cli.Tests.Fleet;

/// <summary><c>topology acl --out</c> over a file that is there.</summary>
public sealed class RightsFileTests : IDisposable
{
    private readonly TemporaryFolder _folder = new();

    public static TheoryData<string> Products => [.. AccessWriters.All.Keys];

    private string Rights => _folder["rights"];

    private string Text
    {
        get => File.ReadAllText(Rights);
        set => File.WriteAllText(Rights, value);
    }

    public void Dispose() => _folder.Dispose();

    [Theory]
    [MemberData(nameof(Products))]
    public async Task A_mistyped_filter_leaves_the_file_as_it_was(string product)
    {
        await WriteAsync(product, "mill-1");
        var before = Text;

        (await CallAsync(product, "mill-1", "--telemetry", "hall/mill-+/data")).IsRefusal(ExitCode.BadJob, "must each be a whole level");

        Assert.Equal(before, Text);
    }

    [Theory]
    [MemberData(nameof(Products))]
    public async Task The_same_command_writes_the_same_file_and_reports_no_loss(string product)
    {
        await WriteAsync(product, "mill-1,mill-2");
        var before = Text;

        var report = await WriteAsync(product, "mill-1,mill-2");

        Assert.Equal(before, Text);
        Assert.StartsWith("rights of 2 users", report, StringComparison.Ordinal);
        Assert.Equal([Rights], Directory.GetFiles(_folder.Path));
    }

    [Theory]
    [MemberData(nameof(Products))]
    public async Task A_user_from_outside_stays_and_a_member_that_is_not_named_is_reported(string product)
    {
        var member = AccessRules.For(new AccessRequest { Agents = [new("mill-9")] }).Users[0];
        var before = AccessWriters.All[product].Write(new([member, new("meter", ["hall/watts"], ["hall/watts"])]));
        Text = before;

        var report = await WriteAsync(product, "mill-1");

        Assert.Contains("kept (--remove deletes them): meter\n", report, StringComparison.Ordinal);
        Assert.Contains("removed users that you did not name: mill-9.", report, StringComparison.Ordinal);
        Assert.Contains("watts", Text, StringComparison.Ordinal);
        Assert.DoesNotContain("mill-9", Text, StringComparison.Ordinal);
        Assert.Equal(before, await File.ReadAllTextAsync($"{Rights}.old", TestContext.Current.CancellationToken));

        Assert.Contains("did not name: meter.", await WriteAsync(product, "mill-1", "--remove"), StringComparison.Ordinal);
        Assert.DoesNotContain("meter", Text, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("hivemq", "<password></password>", "<password>c2FsdA==:100:hidden</password>")]
    [InlineData("nats", "user: \"CN=mill-1\"", "user: mill-1, password: \"hidden}#\"")]
    [InlineData("mosquitto-dynsec", "\"createClient\",", "\"createClient\", \"password\": \"hidden\",")]
    [InlineData("rabbitmq", "|| true\n", "|| true\nrabbitmqctl change_password mill-1 hidden\n")]
    public async Task A_password_stays(string product, string written, string edited)
    {
        await WriteAsync(product, "mill-1");
        Text = Text.Replace(written, edited, StringComparison.Ordinal);

        await WriteAsync(product, "mill-1,mill-2");
        var report = await WriteAsync(product, "mill-1,mill-2");

        Assert.Single(Text.Split('\n'), static line => line.Contains("hidden", StringComparison.Ordinal));
        Assert.DoesNotContain("removed", report, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("--any-job")]
    [InlineData("job.yaml")]
    public async Task The_arguments_that_0_5_0_needed_are_refused_by_name(string argument)
    {
        var run = await Outcome.OfAsync("topology", "acl", "--broker-type", "mosquitto", "--agents", "mill-1", argument);

        Assert.NotEqual(ExitCode.Ok, run.Code);
        Assert.Contains(argument, run.Error, StringComparison.Ordinal);
        Assert.Empty(run.Output);
    }

    [Fact]
    public async Task A_new_user_of_HiveMQ_is_locked_so_that_the_file_stays_valid()
    {
        await WriteAsync("hivemq", "mill-1");
        Text = Text.Replace("<password>", "<password>c2FsdA==:100:aGFzaA==", StringComparison.Ordinal);

        var report = await WriteAsync("hivemq", "mill-1,mill-2");

        Assert.Matches(@"<name>mill-2</name>\s*<password>[\w+/=]+:100:[\w+/=]{88}</password>", Text);
        Assert.Contains("until you write their passwords into the file: mill-2\n", report, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("mosquitto", "user meter\npattern readwrite #\n", "rules that name no user: 1")]
    [InlineData("emqx", "{allow, all}. % it's open\n", "rules that name no user: 1")]
    [InlineData("rabbitmq", "rabbitmqctl add_user mill-1 hidden\n", "the passwords of: mill-1")]
    [InlineData("hivemq", "<file-rbac><users>", "file of hivemq")]
    [InlineData("nats", "authorization { users = [ {", "file of nats")]
    [InlineData("embedded", "[]", "file of embedded")]
    [InlineData("mosquitto-dynsec", "[]", "file of mosquitto-dynsec")]
    public async Task What_cannot_be_kept_is_reported_and_copied(string product, string before, string loss)
    {
        Text = before;

        Assert.Contains(loss, await WriteAsync(product, "mill-1"), StringComparison.Ordinal);
        Assert.Equal(before, await File.ReadAllTextAsync($"{Rights}.old", TestContext.Current.CancellationToken));
    }

    [Theory]
    [InlineData("topic write hall/x+y")]
    [InlineData("topic wirte hall/x")]
    [InlineData("topci hall/x")]
    public async Task A_line_that_mosquitto_rejects_is_not_written_again(string line)
    {
        Text = $"user meter\n{line}\n";

        (await CallAsync("mosquitto", "mill-1")).IsRefusal(ExitCode.BadJob, $"would reject the line '{line}'");

        Assert.Equal($"user meter\n{line}\n", Text);
    }

    [Fact]
    public async Task A_long_line_that_mosquitto_rejects_is_quoted_with_60_characters()
    {
        Text = $"user meter\ntopci {new string('x', 500)}\n";

        (await CallAsync("mosquitto", "mill-1")).IsRefusal(
            ExitCode.BadJob,
            $"would reject the line 'topci {new string('x', 53)}…': it must"
        );
    }

    [Fact]
    public async Task A_path_that_cannot_be_written_is_named()
    {
        string[] command = ["topology", "acl", "--agents", "mill-1", "--broker-type", "mosquitto", "--out"];

        (await Outcome.OfAsync([.. command, ""])).IsRefusal(ExitCode.BadJob, "--out is empty");
        (await Outcome.OfAsync([.. command, _folder["none", "acl"]])).IsRefusal(ExitCode.BadState, "Check that its folder exists");
    }

    [Fact]
    public async Task The_file_behind_a_link_is_replaced_in_one_step_and_keeps_owner_and_mode()
    {
        if (!OperatingSystem.IsLinux())
        {
            Assert.Skip("only Linux reports the owner");
            return;
        }

        const UnixFileMode Mode = UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.GroupRead | UnixFileMode.GroupWrite;
        var real = _folder["real"];
        await File.WriteAllTextAsync(real, "# former\n", TestContext.Current.CancellationToken);
        File.SetUnixFileMode(real, Mode);
        File.CreateSymbolicLink(Rights, real);
        var owner = FileOwner.IsRoot ? (4711u, 4712u) : FileOwner.Of(real)!.Value.Owner;
        FileOwner.Give(real, owner);
        using var broker = new StreamReader(real);

        await WriteAsync("mosquitto", "mill-1");

        Assert.Equal("# former\n", await broker.ReadToEndAsync(TestContext.Current.CancellationToken));
        Assert.Contains("user mill-1\n", Text, StringComparison.Ordinal);
        Assert.Equal((real, Mode, owner), (new FileInfo(Rights).LinkTarget, File.GetUnixFileMode(real), FileOwner.Of(real)!.Value.Owner));
    }

    private Task<Outcome> CallAsync(string product, string agents, params string[] more) =>
        Outcome.OfAsync(["topology", "acl", "--agents", agents, "--broker-type", product, "--out", Rights, .. more]);

    private async Task<string> WriteAsync(string product, string agents, params string[] more)
    {
        var outcome = await CallAsync(product, agents, more);
        Assert.True(outcome.Code == ExitCode.Ok, outcome.Error);
        return outcome.Error;
    }
}
