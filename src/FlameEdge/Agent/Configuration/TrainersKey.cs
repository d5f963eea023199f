using FlameEdge.Topology;
using FlameEdge.Trainers;

namespace FlameEdge.Agent.Configuration;

/// <summary>Reads the key <c>trainers</c>. It names programs to start, so it must never become a remote key.</summary>
internal static class TrainersKey
{
    public const string Name = "trainers";

    // The names must fit into the agent's birth message.
    private const int MaxTrainers = 16;
    private const string Command = """["/opt/defects/bin/python", "/opt/defects/train.py"]""";
    private const string Item = $$"""{ "name": "defects", "command": {{Command}} }""";

    /// <summary>Puts the trainers into the settings.</summary>
    public static void Read(FieldValue value, AgentSettings to)
    {
        var wanted = $"a list of at most {MaxTrainers} trainers, such as [{Item}]";
        var items = value.Node is SpecSequence { Items.Count: > MaxTrainers } ? value.Refuse<FieldValue[]>(wanted) : value.Items(wanted);
        List<TrainerCommand> trainers = [];
        foreach (var item in items ?? [])
        {
            if (item.Mapping(["name", "command"], $"a mapping such as {Item}") is not { } fields || Read(fields) is not { } trainer)
            {
                continue;
            }

            if (trainers.Exists(other => other.Name == trainer.Name))
            {
                fields.Report(item.Node, "name", $"an earlier trainer has the name '{trainer.Name}'; rename one");
            }

            trainers.Add(trainer);
        }

        to.Trainers = value.Owner.Problems.IsEmpty ? trainers : [];
    }

    private static TrainerCommand? Read(Fields fields)
    {
        var name = Required("name").Text("1 to 36 of a-z, 0-9 and dashes", SafeName.IsSafe);
        var command = Required("command");
        var words = command.Texts(Command, static word =>
            word.Text("a text", static text => !text.Contains('\0', StringComparison.Ordinal))
        );
        if (words is [] or ["", ..])
        {
            command.Refuse($"the program and its arguments, such as {Command}");
        }

        return name is not null && words is [{ Length: > 0 }, ..] ? new(name, words) : null;

        FieldValue Required(string key) => fields.Given(key) ?? new(fields, key, new SpecScalar(fields.Node.Position, "", isNull: true));
    }
}
