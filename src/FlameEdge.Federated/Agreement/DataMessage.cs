using System.Buffers;
using System.Text.Json;
using System.Text.Json.Serialization;
using FlameEdge.Channels;
using FlameEdge.Diagnostics;
using FlameEdge.Files;
using FlameEdge.Models.Description;

namespace FlameEdge.Federated.Agreement;

/// <summary>Head of a <see cref="MessageKind.Data"/>.</summary>
/// <param name="Step">
/// The kind of body: <see cref="Report"/> or <see cref="Description"/>. Roles may use other values for their own messages.
/// </param>
internal sealed record DataHead(string Step)
{
    /// <summary>The step of a message to the tier above, with reports on the senders' data.</summary>
    public const string Report = "report";

    /// <summary>The step of a message to the tier below, with the common data description.</summary>
    public const string Description = "description";

    /// <summary>True if the run has no common description, so each agent uses only its own file.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool Own { get; init; }

    /// <summary>Why the receiver's data cannot take part, by the name of its dataset; null if all can.</summary>
    public IReadOnlyDictionary<string, string>? Refused { get; init; }
}

/// <summary>Reads and writes the messages of the data agreement.</summary>
internal static class DataMessage
{
    /// <summary>The maximum number of bytes of the reports of one group.</summary>
    public const int MaxReportBytes = 64 << 20;

    /// <summary>Creates a message with reports, for the tier above.</summary>
    public static Message Of(IReadOnlyList<SourceReport> reports) =>
        new()
        {
            Kind = MessageKind.Data,
            Head = JsonSerializer.SerializeToUtf8Bytes(new DataHead(DataHead.Report), AgreementJson.Default.DataHead),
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

    /// <summary>The head of a message; null if it is not a readable data message.</summary>
    public static DataHead? HeadOf(Message message) =>
        message.Kind == MessageKind.Data ? AgreementJson.Default.DataHead.TryRead(message.Head.Span) : null;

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

/// <summary>Source-generated JSON for the messages of the data agreement.</summary>
[JsonSourceGenerationOptions(
    GenerationMode = JsonSourceGenerationMode.Metadata,
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
    RespectNullableAnnotations = true
)]
[JsonSerializable(typeof(DataHead))]
[JsonSerializable(typeof(IReadOnlyList<SourceReport>))]
internal sealed partial class AgreementJson : JsonSerializerContext;
