using System.Collections;
using System.Text.Json;
using FlameEdge.Agent.Configuration;
using FlameEdge.Data.Code;
using FlameEdge.Telemetry;

namespace FlameEdge.Feeding;

/// <summary>The fields and states of a dataset for which the program names none.</summary>
internal sealed record ReadingFields(string[] Fields, string[] States)
{
    /// <summary>The only field of a dataset that has had no reading. A dataset needs one.</summary>
    public const string Unknown = "(no reading yet)";

    private static readonly Type?[] s_dates = [typeof(DateTime), typeof(DateTimeOffset), typeof(DateOnly)];

    /// <summary>The fields and states that the rules of a dataset's monitor name.</summary>
    public static ReadingFields NamedBy(AgentSettings settings, string dataset)
    {
        var monitor = settings.Monitors.Monitors.FirstOrDefault(one => one.Dataset == dataset);
        var rules = (monitor?.Devices?.Values.Select(static device => device.When) ?? []).Prepend(monitor?.Alarm.When);
        return new(
            [.. monitor?.Limits?.Select(static limit => limit.Field) ?? []],
            [.. rules.SelectMany(static when => when?.Keys.AsEnumerable() ?? []).Distinct(StringComparer.Ordinal)]
        );
    }

    /// <summary>Finds the fields and states of a reading. Numbers are fields; texts, bools and enums are states.</summary>
    /// <param name="labels">The names of the label's values, which are neither.</param>
    /// <param name="earlier">The result of an earlier run, which decides about missing values and keeps its order.</param>
    /// <exception cref="ArgumentException">The reading has no such value.</exception>
    public ReadingFields With(ProgramReading reading, IEnumerable<string> labels, ReadingFields? earlier)
    {
        var taken = Fields.Concat(States).Concat(labels).Select(reading.KeyOf).ToHashSet(StringComparer.Ordinal);
        var kinds = reading
            .Values.Where(one => !taken.Contains(one.Key))
            .ToLookup(one => IsState(reading, one.Key, earlier), static one => one.Key);
        var found = new ReadingFields([.. Fields, .. kinds[false]], [.. States, .. kinds[true]]);
        return found.Fields.Length + found.States.Length == 0 ? throw ProgramReading.Refusal("The reading has no number, text or bool")
            : earlier is not null && found.IsSame(earlier) ? earlier
            : found;
    }

    /// <summary>Adds the names that these lack.</summary>
    public ReadingFields With(ReadingFields others) =>
        new([.. Fields.Except(others.States).Union(others.Fields)], [.. States.Except(others.Fields).Union(others.States)]);

    /// <summary>Returns a configuration in which a dataset has these fields and states.</summary>
    public AgentConfiguration In(AgentConfiguration configuration, string dataset)
    {
        var keys = new Dictionary<string, string[]>(StringComparer.Ordinal)
        {
            [$"telemetry.{dataset}.fields"] = Fields.Length + States.Length == 0 ? [Unknown] : Fields,
            [$"telemetry.{dataset}.states"] = States,
        };
        var json = JsonSerializer.SerializeToUtf8Bytes(keys, FeedingJson.Default.DictionaryStringStringArray);
        return configuration.With(ConfigLayer.OfJson("code", ReadingDataset.Place, json));
    }

    /// <summary>True if a value is missing and is not declared as a date, so it might be a field or a state.</summary>
    public static bool IsUnknown(ProgramReading reading, string key) =>
        IsMissing(RowValues.Unwrapped(key, reading.Values[key])) && !s_dates.Contains(reading.TypeOf(key));

    private static bool IsMissing(object? value) =>
        value is null or "" || (value is string text && ReadingMessage.NumberOf(text) is double.NaN);

    // Null for a value that is neither, and for a missing one of an unknown kind. A guess could refuse all later readings.
    private static bool? IsState(ProgramReading reading, string key, ReadingFields? earlier)
    {
        var value = RowValues.Unwrapped(key, reading.Values[key]);
        bool? wasState =
            earlier?.States.Contains(key) == true ? true
            : earlier?.Fields.Contains(key) == true ? false
            : null;
        if (!IsMissing(value))
        {
            return IsState(value, wasState == true);
        }

        return reading.TypeOf(key) switch
        {
            // A text may also hold a number.
            { } type when type == typeof(string) => wasState ?? true,
            { } type when type == typeof(bool) || type.IsEnum => true,
            { } type when Type.GetTypeCode(type) is >= TypeCode.SByte and <= TypeCode.Decimal => false,
            { } type when type.IsAssignableTo(typeof(IEnumerable)) => false,
            _ => wasState,
        };
    }

    // Null for a value that is neither, such as a date.
    private static bool? IsState(object? value, bool wasState) =>
        value switch
        {
            null => null,
            bool or Enum => true,
            string text when ReadingValue.TimeOf(text) is { Kind: ReadingTime.Kinds.Seconds } => null,

            // A text such as 58,2 is a field, so that it is refused. As a state, nothing would check it.
            string text => wasState || !text.Any(char.IsAsciiDigit) || (text.Any(char.IsLetter) && ReadingMessage.NumberOf(text) is null),
            _ when RowValues.IsNumber(value) || ReadingMessage.SamplesOf(value) is not null => false,
            _ => null,
        };

    private bool IsSame(ReadingFields other) =>
        Fields.Order(StringComparer.Ordinal).SequenceEqual(other.Fields.Order(StringComparer.Ordinal))
        && States.Order(StringComparer.Ordinal).SequenceEqual(other.States.Order(StringComparer.Ordinal));
}
