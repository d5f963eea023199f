using System.Globalization;
using System.Text;
using System.Text.RegularExpressions;
using FlameEdge.Channels;
using FlameEdge.Testing;
using static FlameEdge.Tests.Telemetry.SparkplugBytes;

namespace FlameEdge.Tests.Telemetry.Finding;

/// <summary>Files of the folder <c>Brokers</c>: 30 s of a product's messages, and the devices and fields that they should give.</summary>
/// <remarks>In a payload, <c>&lt;~2.5&gt;</c> wobbles and <c>&lt;+7&gt;</c> rises. A field with <c>?</c> may be watched or not.</remarks>
internal sealed partial class WrittenBroker(string files)
{
    private static readonly DateTimeOffset s_start = new(2026, 1, 5, 10, 0, 0, TimeSpan.Zero);
    private readonly string[][] _lines =
    [
        .. Directory
            .GetFiles(Folder, $"{files}.txt")
            .Order(StringComparer.Ordinal)
            .SelectMany(File.ReadLines)
            .Where(static line => line is [not '#', ..])
            .Select(static line => line.Split('\t')),
    ];

    public static string Folder => Path.Combine(SharedData.RepositoryRoot, "tests/FlameEdge.Live.Tests/Finding/Brokers");

    /// <summary>Texts such as <c>attic: heat</c>.</summary>
    public IEnumerable<string> Expected =>
        from line in _lines
        where line[0].StartsWith("device ", StringComparison.Ordinal)
        from name in line[1].Split(", ")
        select $"{line[0].Split(' ', 2)[1]}: {name}";

    public List<(int Second, TopicMessage Message)> Messages =>
        field ??= [
            .. from second in Enumerable.Range(0, PlayedSurvey.Listening + 1)
            from line in _lines
            let head = line[0].Split(' ')
            let pause = head[0] == "every" ? int.Parse(head[1], CultureInfo.InvariantCulture) : 1
            where head[0] == "every" ? second > 0 && second % pause == 0 : head[0] != "device" && second == 0
            let time = s_start.AddSeconds(second)
            let text = Placeholder().Replace(line[1], match => Filled(match.Value[1..^1], second / pause, time))
            let payload = head[^1].StartsWith("spBv1.0", StringComparison.Ordinal) ? SparkplugOf(text, time) : Encoding.UTF8.GetBytes(text)
            select (second, new TopicMessage(head[^1], payload) { IsRetained = head[0] == "retained" }),
        ];

    private static string Filled(string placeholder, int number, DateTimeOffset time)
    {
        if (placeholder is "iso" or "unix")
        {
            return placeholder == "iso" ? $"{time:s}" : $"{time.ToUnixTimeSeconds()}";
        }

        var value = decimal.Parse(placeholder[1..], CultureInfo.InvariantCulture);
        var change = new decimal(placeholder[0] == '+' ? number : number % 2, 0, 0, false, value.Scale);
        return (value + change).ToString(CultureInfo.InvariantCulture);
    }

    private static byte[] SparkplugOf(string text, DateTimeOffset time) =>
        [
            .. Number(1, (ulong)time.ToUnixTimeMilliseconds()),
            .. text.Split(';')
                .Select(static metric => metric.Split('@', '='))
                .SelectMany(static parts =>
                    Metric(
                        parts[0].Length == 0 ? [] : Name(parts[0]),
                        parts[1].Length == 0 ? [] : Alias(ulong.Parse(parts[1], CultureInfo.InvariantCulture)),
                        DataType(10),
                        DoubleValue(double.Parse(parts[2], CultureInfo.InvariantCulture))
                    )
                ),
        ];

    [GeneratedRegex("<[^>]+>", RegexOptions.None, Timeout.Infinite)]
    private static partial Regex Placeholder();
}
