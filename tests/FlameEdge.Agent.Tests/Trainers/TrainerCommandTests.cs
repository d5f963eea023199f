using System.Text;
using CsCheck;
using FlameEdge.Agent.Configuration;
using FlameEdge.Diagnostics;
using FlameEdge.Testing;
using FlameEdge.Trainers;

namespace FlameEdge.Agent.Tests.Trainers;

/// <summary>Who may name the command of a trainer, and how.</summary>
public class TrainerCommandTests
{
    private const string Own = """{ "trainers": [{ "name": "mine", "command": ["/bin/python", "a b.py"] }] }""";

    [Theory]
    [InlineData("a=python3  train.py --rate=1", "python3|train.py|--rate=1")]
    [InlineData("""a="C:\My Python\python" 'it"s' "" x'y z'""", """C:\My Python\python|it"s||xy z""")]
    [InlineData("a=echo $HOME; rm * | cat", "echo|$HOME;|rm|*|||cat")]
    public void A_command_is_split_at_blanks_outside_quotes_without_a_shell(string text, string words) =>
        Assert.Equal(words, string.Join('|', TrainerCommand.Parse(text).Words));

    [Theory]
    [InlineData("python3 train.py")]
    [InlineData("a=")]
    [InlineData("a=''")]
    [InlineData("A b=python3")]
    [InlineData("a=python3 'train.py")]
    public void A_command_without_a_name_a_program_or_a_closing_quote_is_refused(string text) =>
        Assert.Throws<TopologyException>(() => TrainerCommand.Parse(text));

    [Fact]
    public void Any_quoted_words_arrive_as_they_are() =>
        Gen.String[Gen.Char["ab \t\"\\=$*ü"], 1, 8]
            .Array[1, 5]
            .Seeded()
            .Sample(static words =>
                Assert.Equal(words, TrainerCommand.Parse($"a={string.Join(' ', words.Select(word => $"'{word}'"))}").Words)
            );

    [Theory]
    [InlineData("""{ "trainers": [{ "name": "mine", "command": ["/bin/sh"] }] }""")]
    [InlineData("""{ "trainers": [] }""")]
    [InlineData("""{ "trainers": null }""")]
    [InlineData("""{ "trainers.mine.command": ["/bin/sh"] }""")]
    [InlineData("""{ "trainers.0.command": ["/bin/sh"] }""")]
    [InlineData("""{ "Trainers": [{ "name": "other", "command": ["/bin/sh"] }] }""")]
    public void The_broker_can_neither_set_nor_change_nor_remove_a_trainer(string posted)
    {
        var local = Read(Own);

        var (whole, report) = TopicConfiguration.Of(local, local, new AgentPolicy(), Encoding.UTF8.GetBytes(posted));

        Assert.Single(report.Refused);
        Assert.Equal(["/bin/python", "a b.py"], Assert.Single(whole.Settings.Trainers).Words);
    }

    [Theory]
    [InlineData("""{ "name": "mine", "command": "python3 train.py" }""", "but must be a list such as")]
    [InlineData("""{ "name": "mine", "command": [] }""", "the program and its arguments")]
    [InlineData("""{ "name": "mine" }""", "command is nothing")]
    [InlineData("""{ "name": "My Loop", "command": ["a"] }""", "a-z, 0-9 and dashes")]
    [InlineData("""{ "name": "mine", "comand": ["a"] }""", "did you mean 'command'")]
    [InlineData("""{ "name": "mine", "command": ["a"] }, { "name": "mine", "command": ["b"] }""", "an earlier trainer has the name")]
    public void A_wrong_trainer_is_named(string items, string reason)
    {
        var local = Read($$"""{ "trainers": [{{items}}] }""");

        Assert.Contains(local.Problems, problem => problem.Message.Contains(reason, StringComparison.Ordinal));
        Assert.Empty(local.Settings.Trainers);
    }

    [Fact]
    public void A_child_gets_no_variable_of_the_agent_and_its_settings_only_as_a_value()
    {
        var variables = new Dictionary<string, string?>
        {
            ["FLAMEEDGE_AGENT_BROKER__PASSWORDFILE"] = "secret",
            ["NOTIFY_SOCKET"] = "socket",
            ["CREDENTIALS_DIRECTORY"] = "secrets",
            ["PYTHONPATH"] = "/own",
            ["OMP_NUM_THREADS"] = "7",
        };

        ChildStart.Prepare(variables, new PlayedSite().Site with { Settings = """{"LD_PRELOAD":"x"}""" }, "/module", "/pipe");

        string[] wanted =
        [
            "FLAMEEDGE_FOLDER=/module",
            "FLAMEEDGE_PIPE=/pipe",
            """FLAMEEDGE_SITE={"data":null,"settings":{"LD_PRELOAD":"x"}}""",
            "OMP_NUM_THREADS=7",
            "PYTHONIOENCODING=utf-8:backslashreplace",
            $"PYTHONPATH=/module{Path.PathSeparator}/own",
            "PYTHONUNBUFFERED=1",
        ];
        Assert.Equal(wanted, variables.Select(static variable => $"{variable.Key}={variable.Value}").Order(StringComparer.Ordinal));
    }

    private static AgentConfiguration Read(string json) =>
        new ConfigSources
        {
            Content = Encoding.UTF8.GetBytes(json),
            File = "/none/agent.json",
            Environment = [],
        }.Read();
}
