namespace FlameEdge.Control.Profiles;

/// <summary>Writes a report as a line of Influx line protocol, as Telegraf does.</summary>
internal static class InfluxReport
{
    private const long MillisecondNanoseconds = 1_000_000;

    /// <summary>Returns the line. Its measurement is the topic's last level.</summary>
    /// <param name="device">The tag <c>host</c>.</param>
    /// <param name="milliseconds">The time since 1970.</param>
    /// <param name="fields">The fields' names, and their values in JSON form.</param>
    public static string Of(string topic, string device, long milliseconds, IEnumerable<(string Name, string Value)> fields)
    {
        var values = string.Join(',', fields.Select(static field => $"{Escaped(field.Name)}={field.Value}"));
        return $"{Escaped(topic.Split('/')[^1])},host={Escaped(device)} {values} {milliseconds * MillisecondNanoseconds}\n";
    }

    private static string Escaped(string name) =>
        string.Concat(name.Select(static one => one is ' ' or ',' or '=' ? $"\\{one}" : $"{one}"));
}
