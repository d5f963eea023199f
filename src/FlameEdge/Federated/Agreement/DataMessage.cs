using System.Buffers;
using System.Text.Json;
using System.Text.Json.Serialization;
using FlameEdge.Channels;
using FlameEdge.Diagnostics;
using FlameEdge.Models.Description;

namespace FlameEdge.Federated.Agreement;

/// <summary>Head of a <see cref="MessageKind.Data"/>.</summary>
/// <param name="Step">What the body is: <see cref="Report"/> or <see cref="Description"/>. Roles use others of their own.</param>
internal sealed record DataHead(string Step)
{
    /// <summary>Upwards: what the senders' sources hold.</summary>
    public const string Report = "report";

    /// <summary>Downwards: what all workers learn from.</summary>
    public const string Description = "description";

    /// <summary>True if the run has no common description: each device goes by its own file.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool Own { get; init; }

    /// <summary>Of a report: the newest <see cref="DataRules"/> that the sender and all workers below it know.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public int Rules { get; init; }

    /// <summary>Why the receiver's data cannot take part, by the name of its dataset; null if all can.</summary>
    public IReadOnlyDictionary<string, string>? Refused { get; init; }
}

/// <summary>Messages about data, read and written.</summary>
internal static class DataMessage
{
    /// <summary>The maximum number of bytes of the reports of one group.</summary>
    public const int MaxReportBytes = 64 << 20;

    /// <summary>A message with reports, upwards.</summary>
    public static Message Of(IReadOnlyList<SourceReport> reports, int rules = DataRules.Current) =>
        new()
        {
            Kind = MessageKind.Data,
            Head = JsonSerializer.SerializeToUtf8Bytes(new DataHead(DataHead.Report) { Rules = rules }, AgreementJson.Default.DataHead),
            Body = new(JsonSerializer.SerializeToUtf8Bytes(reports, AgreementJson.Default.IReadOnlyListSourceReport)),
        };

    /// <summary>The answer to a report.</summary>
    public static Message Of(byte[] description, IReadOnlyDictionary<string, string> refused) =>
        new()
        {
            Kind = MessageKind.Data,
            Head = JsonSerializer.SerializeToUtf8Bytes(
                new DataHead(DataHead.Description) { Own = description.Length == 0, Refused = refused.Count == 0 ? null : refused },
                AgreementJson.Default.DataHead
            ),
            Body = new(description),
        };

    /// <summary>The step of a message; null if it is no message about data.</summary>
    public static DataHead? HeadOf(Message message)
    {
        try
        {
            return message.Kind == MessageKind.Data ? JsonSerializer.Deserialize(message.Head.Span, AgreementJson.Default.DataHead) : null;
        }
        catch (JsonException)
        {
            return null;
        }
    }

    /// <summary>The reports in a message.</summary>
    /// <exception cref="PayloadException">There are none, or one exceeds a limit.</exception>
    public static IReadOnlyList<SourceReport> ReportsOf(Message message)
    {
        if (message.Body.Length > MaxReportBytes)
        {
            throw new PayloadException($"reports of {message.Body.Length} bytes are over the limit of {MaxReportBytes}");
        }

        try
        {
            var reports = JsonSerializer.Deserialize(message.Body.ToArray(), AgreementJson.Default.IReadOnlyListSourceReport)
                ?? throw new PayloadException("null where reports were expected");
            foreach (var report in reports)
            {
                DescriptionLimits.Check((report ?? throw new PayloadException("an empty report")).Report);
                if (report.Current is { } current)
                {
                    DescriptionLimits.Check(current);
                }
            }

            return reports;
        }
        catch (JsonException error)
        {
            throw new PayloadException($"not reports on data: {error.Message}", error);
        }
    }
}

/// <summary>JSON of messages about data, generated ahead of time.</summary>
[JsonSourceGenerationOptions(
    GenerationMode = JsonSourceGenerationMode.Metadata,
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
    RespectNullableAnnotations = true
)]
[JsonSerializable(typeof(DataHead))]
[JsonSerializable(typeof(IReadOnlyList<SourceReport>))]
internal sealed partial class AgreementJson : JsonSerializerContext;
