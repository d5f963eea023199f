using System.Text.Json;
using System.Text.Json.Serialization;
using FlameEdge.Diagnostics;
using FlameEdge.Files;
using FlameEdge.State;
using Microsoft.Extensions.Logging;

namespace FlameEdge.Mqtt.Sensors;

/// <summary>The filters that each sensor connection has subscribed. A broker cannot list them, so a file keeps them. Thread-safe.</summary>
internal sealed partial class SensorSessions
{
    private readonly Lock _gate = new();
    private readonly string? _file;
    private readonly ILogger _logger;
    private readonly Dictionary<string, string[]> _filters = [];

    /// <param name="file">Null to keep nothing after this run.</param>
    public SensorSessions(string? file, ILogger logger)
    {
        _file = file;
        _logger = logger;
        try
        {
            var json = file is null ? null : DurableFile.ReadIfThere(file);
            var stored = json is null ? null : StoredSessionsJson.Default.StoredSessions.TryRead(json);
            _filters = stored?.Filters ?? [];
        }
        catch (Exception error) when (error is StateException or IOException or UnauthorizedAccessException)
        {
            LogUnusable(file, error.Message);
        }
    }

    /// <summary>The filters that the broker may have for a connection.</summary>
    public string[] Of(string connection)
    {
        lock (_gate)
        {
            return _filters.GetValueOrDefault(connection) ?? [];
        }
    }

    /// <summary>Records filters before they are subscribed.</summary>
    public void Add(string connection, IEnumerable<string> filters) => Change(connection, known => known.Union(filters));

    /// <summary>Records that the broker has ended these subscriptions.</summary>
    public void Remove(string connection, IEnumerable<string> filters) => Change(connection, known => known.Except(filters));

    private void Change(string connection, Func<string[], IEnumerable<string>> change)
    {
        lock (_gate)
        {
            var known = _filters.GetValueOrDefault(connection);
            _filters[connection] = [.. change(known ?? [])];
            if (_file is null || known?.SequenceEqual(_filters[connection]) == true)
            {
                return;
            }

            try
            {
                var json = JsonSerializer.SerializeToUtf8Bytes(new(_filters), StoredSessionsJson.Default.StoredSessions);
                DurableFile.Write(_file, new(json));
            }
            catch (Exception error) when (error is StateException or IOException or UnauthorizedAccessException)
            {
                DurableFile.TryDelete(_file);
                LogUnusable(_file, error.Message);
            }
        }
    }

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "{Path} cannot be used ({Cause}). A filter that you remove while the agent is stopped stays subscribed."
    )]
    private partial void LogUnusable(string? path, string cause);
}

/// <summary>The content of the file of <see cref="SensorSessions"/>.</summary>
internal sealed record StoredSessions(Dictionary<string, string[]> Filters);

[JsonSourceGenerationOptions(
    GenerationMode = JsonSourceGenerationMode.Metadata,
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    RespectNullableAnnotations = true,
    RespectRequiredConstructorParameters = true
)]
[JsonSerializable(typeof(StoredSessions))]
internal sealed partial class StoredSessionsJson : JsonSerializerContext;
