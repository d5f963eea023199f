using System.Globalization;
using System.Text;
using System.Text.Json.Serialization;
using FlameEdge.Files;

namespace FlameEdge.Live.Answers;

/// <summary>An answer that names a question or a time. A plain word, such as <c>usual</c>, is an answer too.</summary>
internal sealed record AnswerText
{
    /// <summary>The hint that describes valid answers.</summary>
    public const string Form =
        """write a class, usual or unusual, or JSON such as {"from":"2026-11-23T14:00:00Z","to":"2026-11-23T15:30:00Z","class":"bearing"}""";

    /// <summary>A class of the dataset, <c>usual</c> or <c>unusual</c>.</summary>
    public required string Class { get; init; }

    /// <summary><c>true</c> adds the class to the dataset, if it is new.</summary>
    public bool Add { get; init; }

    /// <summary>The class of the equally long period before the answered one, such as <c>ok</c>.</summary>
    public string? Before { get; init; }

    /// <summary>Identifier of the question or of the alarm.</summary>
    public string? Id { get; init; }

    /// <summary>Beginning of the period that the answer is about, such as <c>2026-11-23T14:00:00Z</c>.</summary>
    public string? From { get; init; }

    /// <summary>End of the period. By default now.</summary>
    public string? To { get; init; }

    /// <summary>
    /// When the answer was given, if that was earlier than now. The answer then refers to the device's behaviour until that time.
    /// </summary>
    public string? At { get; init; }

    /// <summary>Name of the person who answers, for the journal. At most 40 characters, without a colon.</summary>
    public string? By { get; init; }

    /// <summary>Parses an answer; null if the text is not one.</summary>
    public static AnswerText? Read(string text)
    {
        if (!text.TrimStart().StartsWith('{'))
        {
            return string.IsNullOrWhiteSpace(text) ? null : new() { Class = text.Trim().Trim('"').Trim() };
        }

        return AnswerJson.Default.AnswerText.TryRead(Encoding.UTF8.GetBytes(text));
    }

    /// <summary>True if the answer names a period.</summary>
    [JsonIgnore]
    public bool HasPeriod => From is not null || To is not null;

    /// <summary>The period that the answer names, cut off at the present; null if it is invalid.</summary>
    public (DateTimeOffset From, DateTimeOffset To)? Period(DateTimeOffset now)
    {
        var from = TimeOf(From);
        var to = To is null ? now : TimeOf(To);

        // Replies cut times to seconds, so an end without a fraction includes all of its second.
        to = to < now && to.Value.Ticks % TimeSpan.TicksPerSecond == 0 ? to.Value.AddMilliseconds(999) : to;
        if (to > now)
        {
            to = now;
        }

        return from <= to ? (from.Value, to.Value) : null;
    }

    /// <summary>The time of the answer, at most the present; null if <see cref="At"/> is not a valid time.</summary>
    public DateTimeOffset? Given(DateTimeOffset now) => At is null || TimeOf(At) > now ? now : TimeOf(At);

    // A time without an offset is rejected, because the agent does not know the person's time zone.
    private static DateTimeOffset? TimeOf(string? text) =>
        DateTime.TryParse(text, CultureInfo.InvariantCulture, DateTimeStyles.RoundtripKind, out var time)
        && time.Kind != DateTimeKind.Unspecified
            ? new DateTimeOffset(time)
            : null;
}

/// <summary>JSON of answers, generated ahead of time. Unknown keys are refused: a misspelled <c>from</c> would label the present.</summary>
[JsonSourceGenerationOptions(
    GenerationMode = JsonSourceGenerationMode.Metadata,
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    RespectNullableAnnotations = true,
    UnmappedMemberHandling = JsonUnmappedMemberHandling.Disallow
)]
[JsonSerializable(typeof(AnswerText))]
[JsonSerializable(typeof(ClassCommand))]
internal sealed partial class AnswerJson : JsonSerializerContext;
