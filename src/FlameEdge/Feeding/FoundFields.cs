using System.Collections.Concurrent;
using System.Text.Json;
using FlameEdge.Agent.Configuration;
using FlameEdge.Diagnostics;
using FlameEdge.State;
using FlameEdge.Waiting;
using Microsoft.Extensions.Logging;

namespace FlameEdge.Feeding;

/// <summary>
/// Takes the fields of datasets that name none from the first reading of each run. They are stored, so that the monitors continue with
/// their devices and alarms before that reading. Thread-safe.
/// </summary>
internal sealed partial class FoundFields(ILogger logger)
{
    private readonly AsyncLock _gate = new();

    // The datasets that wait for their first reading, each with the fields that it has meanwhile.
    private readonly ConcurrentDictionary<string, ReadingFields?> _open = new(StringComparer.Ordinal);

    // The names in the first reading of the others, until a reading has further ones.
    private readonly ConcurrentDictionary<string, string[]> _names = new(StringComparer.Ordinal);
    private AgentConfiguration? _present;

    /// <summary>Gives the datasets the fields of the last run. Call it once, before the agent starts.</summary>
    public AgentConfiguration Restore(AgentConfiguration configuration, IEnumerable<string> datasets)
    {
        foreach (var dataset in datasets)
        {
            var stored = Read(FileOf(configuration, dataset))?.With(ReadingFields.NamedBy(configuration.Settings, dataset));
            var restored = stored?.In(configuration, dataset);
            var isUsable = restored is { Faults.Count: 0 };
            _open[dataset] = isUsable ? stored : null;
            configuration = isUsable ? restored! : configuration; // A usable configuration is not null.
        }

        return configuration;
    }

    /// <summary>Gives a dataset the fields of this reading, if it is the first.</summary>
    /// <param name="ended">Completes when the agent has ended.</param>
    /// <exception cref="ArgumentException">The reading cannot give the fields, or has a wrong value.</exception>
    public async ValueTask TakeAsync(
        string dataset,
        ProgramReading reading,
        FedAgent agent,
        Task ended,
        CancellationToken cancellationToken
    )
    {
        if (!_open.ContainsKey(dataset))
        {
            WarnOfFurtherValues(dataset, reading);
            return;
        }

        using var held = await _gate.EnterAsync(cancellationToken);
        if (!_open.TryGetValue(dataset, out var earlier))
        {
            return;
        }

        var before = _present ?? agent.Configuration;
        var (found, changed) = Find(dataset, reading, before, earlier);
        if (!ReferenceEquals(found, earlier))
        {
            Write(FileOf(before, dataset), found);

            // The change cannot be taken back, so the caller's token does not end this wait.
            await Task.WhenAny(agent.ChangeAsync(changed), ended);
            _present = changed;
        }

        _names[dataset] = [.. reading.Values.Keys];
        _open.TryRemove(dataset, out _);
        var others = reading.Values.Keys.Except(found.Fields.Concat(found.States).Select(reading.KeyOf).OfType<string>()).ToList();
        var (fields, states, leftOut) = (ListOf(found.Fields), ListOf(found.States), ListOf(others));
        LogFound(dataset, fields, states, leftOut);
        var label = LabelsOf(before, dataset).Select(reading.KeyOf).OfType<string>();
        var unknown = string.Join(", ", others.Except(label).Where(key => ReadingFields.IsUnknown(reading, key)));
        if (unknown.Length > 0)
        {
            LogFurther(dataset, unknown);
        }
    }

    private static (ReadingFields, AgentConfiguration) Find(
        string dataset,
        ProgramReading reading,
        AgentConfiguration before,
        ReadingFields? earlier
    )
    {
        var found = ReadingFields.NamedBy(before.Settings, dataset).With(reading, LabelsOf(before, dataset), earlier);
        var changed = found.In(before, dataset);
        if (changed.Faults is [var fault, ..])
        {
            throw ProgramReading.Refusal($"The reading cannot give the fields of '{dataset}' ({fault}). Set Fields in AddReadings");
        }

        // A reading that is refused must not decide anything.
        _ = new ReadingMessage(changed.Settings.Telemetry.Sources.First(source => source.Name == dataset)).Of(reading, time: null);
        return (found, changed);
    }

    private static IEnumerable<string> LabelsOf(AgentConfiguration configuration, string dataset)
    {
        var label = configuration.Settings.Telemetry.Sources.First(source => source.Name == dataset).Label;
        return label.Fields.Append(label.Field).OfType<string>();
    }

    private static string FileOf(AgentConfiguration configuration, string dataset) =>
        Path.Combine(configuration.Settings.State, $"fields.{dataset}.json");

    private static string ListOf(IEnumerable<string> names) => string.Join(", ", names.DefaultIfEmpty("none"));

    private void WarnOfFurtherValues(string dataset, ProgramReading reading)
    {
        if (_names.TryGetValue(dataset, out var first) && reading.Values.Count > first.Length && _names.TryRemove(dataset, out _))
        {
            LogFurther(dataset, ListOf(reading.Values.Keys.Except(first, StringComparer.OrdinalIgnoreCase)));
        }
    }

    private ReadingFields? Read(string file)
    {
        try
        {
            return File.Exists(file) ? JsonSerializer.Deserialize(File.ReadAllBytes(file), FeedingJson.Default.ReadingFields) : null;
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException or JsonException)
        {
            LogNoFile(file, error.Message);
            return null;
        }
    }

    private void Write(string file, ReadingFields fields)
    {
        try
        {
            DurableFile.Write(file, new(JsonSerializer.SerializeToUtf8Bytes(fields, FeedingJson.Default.ReadingFields)));
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException or StateException)
        {
            LogNoFile(file, error.Message);
        }
    }

    [LoggerMessage(
        Level = LogLevel.Information,
        Message = "The readings of '{Dataset}' have the fields {Fields}, and the states {States}. Other values: {Others}."
    )]
    private partial void LogFound(string dataset, string fields, string states, string others);

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "'{Dataset}' does not use {Names}, because its first reading had no such value. Set Fields and States in AddReadings."
    )]
    private partial void LogFurther(string dataset, string names);

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "{File} cannot be used: {Why} The monitor may have to learn again. Check the disk, or set Fields in AddReadings."
    )]
    private partial void LogNoFile(string file, string why);
}
