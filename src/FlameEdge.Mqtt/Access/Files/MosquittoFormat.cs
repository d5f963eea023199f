using FlameEdge.Diagnostics;

namespace FlameEdge.Mqtt.Access.Files;

/// <summary>mosquitto's <c>acl_file</c>.</summary>
internal sealed class MosquittoFormat : IRightsFormat
{
    /// <summary>Throws if mosquitto would reject the text. After reloading such a file, mosquitto runs without any rights.</summary>
    /// <exception cref="TopologyException">A line is not valid.</exception>
    public static void RequireValid(string text, string file)
    {
        foreach (var line in text.Split('\n').Select(static line => line.TrimEnd()))
        {
            if (Problem(line) is { } problem)
            {
                throw new TopologyException(
                    $"{file} was not changed, because mosquitto would reject the line '{Excerpt.Of(line)}': {problem}. "
                        + "Correct or delete the line"
                );
            }
        }
    }

    public IReadOnlyList<UserPart> Read(string text)
    {
        List<UserPart> parts = [];
        string? user = null;
        foreach (var line in text.Split('\n').Select(static line => line.TrimEnd()).Where(static line => line.Length > 0))
        {
            var words = Words(line, 2);
            if (words is ["user", var name])
            {
                user = name;
            }

            if (words is ["pattern", ..])
            {
                parts.Add(new(null, line)); // A pattern applies to all users, wherever it is written.
            }
            else if (user is not null || line[0] != '#')
            {
                parts.Add(new(user, line));
            }
        }

        return parts;
    }

    public string Merge(string fresh, IReadOnlyList<UserPart> former, IReadOnlyList<UserPart> kept) =>
        fresh + string.Concat(kept.Select(static part => Words(part.Text, 2) is ["user", _] ? $"\n{part.Text}\n" : $"{part.Text}\n"));

    private static string? Problem(string line) =>
        Words(line, 3) switch
        {
            _ when line is "" or ['#', ..] => null,
            ["user", _, ..] => null,
            ["topic" or "pattern", var filter] => Topology.TopicFilter.WildcardProblem(filter),
            ["topic" or "pattern", "read" or "write" or "readwrite" or "deny", var filter] => Topology.TopicFilter.WildcardProblem(filter),
            _ => "it must be 'user NAME', or 'topic' or 'pattern' with read, write, readwrite or deny and a filter",
        };

    private static string[] Words(string line, int most) =>
        line.Split(' ', most, StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries);
}
