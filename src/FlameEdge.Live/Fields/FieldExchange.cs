using System.Text.Json;
using System.Text.Json.Serialization.Metadata;
using FlameEdge.State;
using FlameEdge.Waiting;

namespace FlameEdge.Live.Fields;

/// <summary>Passes requests from the page to <c>watch</c>, which may be another process.</summary>
/// <remarks>They go through two files, so that no client of the broker can change the settings in this way.</remarks>
/// <param name="folder">The folder of <c>watch</c>.</param>
internal sealed class FieldExchange(string folder, TimeProvider time)
{
    /// <summary>How often each side looks for its file.</summary>
    public static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(250);

    private readonly AsyncLock _gate = new();
    private readonly string _request = Path.Combine(folder, "page-request");
    private readonly string _reply = Path.Combine(folder, "page-reply");

    /// <summary>Sends a request, and waits for its reply until cancelled.</summary>
    public async Task<FieldReply> AskAsync(FieldRequest request, CancellationToken cancellationToken)
    {
        using var held = await _gate.EnterAsync(cancellationToken);
        var id = Guid.NewGuid();
        DurableFile.Write(_request, new(JsonSerializer.SerializeToUtf8Bytes(request with { Id = id }, FieldJson.Default.FieldRequest)));
        try
        {
            while (true)
            {
                await Task.Delay(Interval, time, cancellationToken);
                if (Take(_reply, FieldJson.Default.FieldReply) is { } reply && reply.Id == id)
                {
                    return reply;
                }
            }
        }
        finally
        {
            DurableFile.TryDelete(_request);
        }
    }

    /// <summary>Answers the waiting request, if there is one.</summary>
    public void Answer(Func<FieldRequest, FieldReply> answer)
    {
        if (Take(_request, FieldJson.Default.FieldRequest) is { } request)
        {
            DurableFile.Write(_reply, new(JsonSerializer.SerializeToUtf8Bytes(answer(request), FieldJson.Default.FieldReply)));
        }
    }

    private static T? Take<T>(string path, JsonTypeInfo<T> type)
        where T : class
    {
        if (!File.Exists(path))
        {
            return null;
        }

        try
        {
            var json = File.ReadAllBytes(path);
            File.Delete(path);
            return JsonSerializer.Deserialize(json, type);
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException or JsonException)
        {
            // The page reports that no reply has come.
            return null;
        }
    }
}
