using System.Runtime.InteropServices;
using System.Text.Json.Serialization;
using FlameEdge.JobFile.Reading;

namespace FlameEdge.Telemetry.Collecting;

/// <summary>All answers for a dataset on disk.</summary>
/// <param name="Forms">The meaning of the rows' values, by key.</param>
/// <param name="Answers">The answers, the oldest first.</param>
internal sealed record StoredAnswers(Dictionary<string, RowForm> Forms, IReadOnlyList<StoredAnswer> Answers)
{
    /// <summary>The highest number given to an answer of each class, also if that answer was replaced. Null in older states.</summary>
    public Dictionary<string, int>? Numbers { get; init; }

    /// <summary>See <see cref="LabelCorrections.TakenBack"/>. Null in older states.</summary>
    public Dictionary<string, uint>? TakenBack { get; init; }

    /// <summary>A copy in which rows of these classes count as taken back.</summary>
    /// <remarks>The count follows the clock's seconds, so that it also grows after the state was lost.</remarks>
    public StoredAnswers TakingBack(IEnumerable<string> classes, DateTimeOffset now)
    {
        var count = uint.CreateSaturating(Math.Max(now.ToUnixTimeSeconds(), (TakenBack?.Values.DefaultIfEmpty().Max() ?? 0) + 1L));
        var all = classes.Select(name => KeyValuePair.Create(ComposedText.Of(name), count)).Concat(TakenBack ?? []);
        return this with
        {
            TakenBack = all.DistinctBy(static one => one.Key).Take(LabelCorrections.MaxClasses).ToDictionary(StringComparer.Ordinal),
        };
    }

    /// <summary>The highest number of a class so far. A live site would skip an answer whose number it has learned before.</summary>
    public int LastNumber(string name) =>
        Answers
            .Select(static answer => KeyValuePair.Create(answer.Class, answer.Number))
            .Concat(Numbers ?? [])
            .Where(known => ComposedText.Of(known.Key) == ComposedText.Of(name))
            .Select(static known => known.Value)
            .DefaultIfEmpty()
            .Max();

    /// <summary>A copy with other forms and answers. It keeps the highest number of each class.</summary>
    public StoredAnswers With(Dictionary<string, RowForm> forms, IReadOnlyList<StoredAnswer> answers)
    {
        var all = this with { Answers = [.. Answers, .. answers] };
        var names = all.Answers.Select(static answer => answer.Class).Union(Numbers?.Keys.AsEnumerable() ?? [], StringComparer.Ordinal);
        return new(forms, answers)
        {
            TakenBack = TakenBack,
            Numbers = names.ToDictionary(static name => name, all.LastNumber, StringComparer.Ordinal),
        };
    }
}

/// <summary>An answer with its rows.</summary>
/// <param name="Device">The device as a topic level.</param>
/// <param name="Class">The class.</param>
/// <param name="Number">Its number among the answers of this class, from 1.</param>
/// <param name="IsHeldAside">True if the answer is held out to score models.</param>
/// <param name="Form">The key of the rows' form.</param>
/// <param name="Times">The time of each row, in milliseconds since 1970.</param>
/// <param name="Rows">The values of all rows, as little-endian floats.</param>
internal sealed record StoredAnswer(string Device, string Class, int Number, bool IsHeldAside, string Form, long[] Times, byte[] Rows)
{
    /// <summary>If one answer has rows of several forms, each is a part: the number that the first part got. Otherwise null.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public int? PartOf { get; init; }

    private int RowBytes => Rows.Length / Math.Max(1, Times.Length);

    /// <summary>The values of a row.</summary>
    public ReadOnlySpan<float> Row(int index) => MemoryMarshal.Cast<byte, float>(Rows.AsSpan(index * RowBytes, RowBytes));

    /// <summary>The answer with some of its rows.</summary>
    public StoredAnswer Only(IReadOnlyList<int> rows) =>
        rows.Count == Times.Length
            ? this
            : this with
            {
                Times = [.. rows.Select(row => Times[row])],
                Rows = [.. rows.SelectMany(row => Rows.AsSpan(row * RowBytes, RowBytes).ToArray())],
            };

    /// <summary>The answer with the rows whose time fits.</summary>
    public StoredAnswer Only(Func<long, bool> fits) => Only([.. Enumerable.Range(0, Times.Length).Where(row => fits(Times[row]))]);

    /// <summary>A copy with at most this many rows, spread evenly over the answer's period.</summary>
    public StoredAnswer Thinned(int most) =>
        Times.Length <= most ? this : Only([.. Enumerable.Range(0, most).Select(index => (int)((long)index * Times.Length / most))]);
}

/// <summary>JSON of stored answers, source-generated.</summary>
[JsonSourceGenerationOptions(
    GenerationMode = JsonSourceGenerationMode.Metadata,
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    RespectNullableAnnotations = true
)]
[JsonSerializable(typeof(LastAnswer))]
[JsonSerializable(typeof(StoredAnswers))]
internal sealed partial class StoredAnswerJson : JsonSerializerContext;
