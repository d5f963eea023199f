using System.Text;

namespace FlameEdge.Mqtt.Access;

/// <summary>Writes EMQX's <c>acl.conf</c>. Its rules are Erlang terms, and the first matching rule decides.</summary>
internal sealed class EmqxAccess : IAccessWriter
{
    public string Product => "emqx";

    public string Advice =>
        "put the file in the place of etc/acl.conf, with authorization.no_match = deny and the certificate's common name as user";

    public string Write(AccessList list)
    {
        list.RequireFilters(Product, Problem);
        var text = new StringBuilder("%% FlameEdge: what is not listed is forbidden.\n");
        foreach (var user in list.Users)
        {
            text.Append($"{{allow, {{username, \"{user.User}\"}}, publish, [{Quoted(user.Write)}]}}.\n");
            text.Append($"{{allow, {{username, \"{user.User}\"}}, subscribe, [{Quoted(user.Read)}]}}.\n");
        }

        return text.Append("{deny, all}.\n").ToString();
    }

    /// <summary>A text in double quotes, as EMQX and NATS read it.</summary>
    internal static string Quote(string text) =>
        $"\"{text.Replace("\\", "\\\\", StringComparison.Ordinal).Replace("\"", "\\\"", StringComparison.Ordinal)}\"";

    private static string Quoted(IEnumerable<string> filters) => string.Join(", ", filters.Select(Quote));

    private static string? Problem(string filter) =>
        filter.StartsWith("eq ", StringComparison.Ordinal) || filter.Contains("${", StringComparison.Ordinal)
            ? "'eq ' at the start and '${' have a special meaning in EMQX"
            : null;
}
