using System.Text;

namespace FlameEdge.Mqtt.Access;

/// <summary>Writes mosquitto's <c>acl_file</c>. Mosquitto checks read rights at every delivery, not when a client subscribes.</summary>
internal sealed class MosquittoAccess : IAccessWriter
{
    public string Product => "mosquitto";

    public string Advice => "name the file with acl_file in mosquitto.conf; a running mosquitto reads it again after kill -HUP";

    public string Write(AccessList list)
    {
        list.RequireFilters(Product, static filter => filter.Trim(' ') == filter ? null : "its file drops a space at the start or the end");
        var text = new StringBuilder(
            "# FlameEdge: what is not listed is forbidden. With use_identity_as_username a user is its certificate's common name.\n"
        );

        // After a reload, mosquitto 2.0 applies only patterns to an absent client with a certificate. It would drop an agent's requests.
        foreach (var prefix in list.Users.SelectMany(LivePrefixesOf).Distinct(StringComparer.Ordinal))
        {
            text.Append($"pattern read {prefix}/live/%u/+/+/answer\npattern read {prefix}/live/%u/+/+/command\n");
        }

        foreach (var user in list.Users)
        {
            text.Append($"\n{PartOf(user)}");
        }

        return text.ToString();
    }

    /// <summary>The lines of one user.</summary>
    internal static string PartOf(UserAccess user) =>
        string.Concat([
            $"user {user.User}\n",
            .. user.Write.Select(filter => $"topic write {filter}\n"),
            .. user.Read.Select(filter => $"topic read {filter}\n"),
        ]);

    private static IEnumerable<string> LivePrefixesOf(UserAccess user)
    {
        var own = $"/live/{user.User}/#";
        return user.Read.Where(filter => filter.EndsWith(own, StringComparison.Ordinal)).Select(filter => filter[..^own.Length]);
    }
}
