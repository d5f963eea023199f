using System.Globalization;
using System.Text.Json;
using FlameEdge.Channels;
using FlameEdge.State;
using FlameEdge.Topology;
using Microsoft.Extensions.Logging;

namespace FlameEdge.Mqtt.Sessions;

/// <summary>Answers and commands for this agent that have not taken effect yet, each in a numbered file. Thread-safe.</summary>
/// <remarks>
/// The broker does not repeat a message that was acknowledged. A later acknowledgement would delay all other messages, because MQTT
/// acknowledges in order. The files are not flushed, because the connection waits for each write. They survive a kill, but not a power cut.
/// </remarks>
/// <param name="folder">A folder for these files alone.</param>
/// <param name="logger">Logs a warning when files cannot be read or written.</param>
internal sealed partial class StoredRequests(string folder, TimeProvider time, ILogger logger)
{
    private readonly Lock _gate = new();
    private readonly Queue<long> _numbers = new();
    private long _last;
    private bool _hasWarned;

    /// <summary>Returns the requests that earlier runs have left, the oldest first. Call it once, before <see cref="Add"/>.</summary>
    public IReadOnlyList<LiveMessage> Load(AgentId agent)
    {
        var requests = new List<LiveMessage>();
        lock (_gate)
        {
            foreach (var number in FindNumbers())
            {
                _last = number;
                if (Read(number) is { } stored)
                {
                    _numbers.Enqueue(number);
                    var topic = new LiveTopic(agent, stored.Dataset, stored.Device, stored.Kind);
                    var wait = time.GetUtcNow() - stored.CutAt ?? TimeSpan.Zero;
                    requests.Add(Numbered(new(topic, stored.Payload) { LongestWait = wait }, number));
                }
            }
        }

        return requests;
    }

    /// <summary>Stores a request if there is room, and returns it with its <see cref="LiveMessage.Confirm"/>.</summary>
    public LiveMessage Add(LiveMessage request)
    {
        lock (_gate)
        {
            _last++;
            if (_numbers.Count < HeldRequests.MaxRequests)
            {
                Write(request, _last);
            }

            return Numbered(request, _last);
        }
    }

    private LiveMessage Numbered(LiveMessage request, long number) => request with { Confirm = () => RemoveUpTo(number) };

    private string PathOf(long number) => Path.Combine(folder, number.ToString(CultureInfo.InvariantCulture));

    private List<long> FindNumbers()
    {
        try
        {
            Directory.CreateDirectory(folder);
            return [.. Directory.EnumerateFiles(folder).Select(NumberOf).OfType<long>().Order()];
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            LogUnread(folder, error.Message);
            return [];
        }

        static long? NumberOf(string path) =>
            long.TryParse(Path.GetFileName(path), NumberStyles.None, CultureInfo.InvariantCulture, out var number) ? number : null;
    }

    private StoredRequest? Read(long number)
    {
        try
        {
            return JsonSerializer.Deserialize(File.ReadAllBytes(PathOf(number)), StoredRequestJson.Default.StoredRequest);
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException or JsonException)
        {
            LogUnread(PathOf(number), error.Message);
            DurableFile.TryDelete(PathOf(number));
            return null;
        }
    }

    private void Write(LiveMessage request, long number)
    {
        var payload = request.Payload[..Math.Min(request.Payload.Length, HeldRequests.LongestBytes)].ToArray();
        var stored = new StoredRequest(request.Topic.Dataset, request.Topic.Device, request.Topic.Kind == LiveKind.Answer, payload)
        {
            CutAt = request.LongestWait > TimeSpan.Zero ? time.GetUtcNow() - request.LongestWait : null,
        };
        try
        {
            File.WriteAllBytes(PathOf(number), JsonSerializer.SerializeToUtf8Bytes(stored, StoredRequestJson.Default.StoredRequest));
            _numbers.Enqueue(number);
            _hasWarned = false;
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            DurableFile.TryDelete(PathOf(number));
            if (!_hasWarned)
            {
                _hasWarned = true;
                LogUnwritten(folder, error.Message);
            }
        }
    }

    private void RemoveUpTo(long number)
    {
        lock (_gate)
        {
            while (_numbers.TryPeek(out var oldest) && oldest <= number)
            {
                DurableFile.TryDelete(PathOf(_numbers.Dequeue()));
            }
        }
    }

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "{Path} cannot be read ({Cause}). Check that the last answers and commands before this start have taken effect."
    )]
    private partial void LogUnread(string path, string cause);

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "Answers and commands cannot be stored in {Folder} ({Cause}), so a restart may lose some. Free space there."
    )]
    private partial void LogUnwritten(string folder, string cause);
}
