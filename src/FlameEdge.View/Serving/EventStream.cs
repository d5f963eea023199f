using System.Text;
using System.Text.Json;
using System.Text.Json.Serialization.Metadata;

namespace FlameEdge.View.Serving;

/// <summary>Writes server-sent events to one page.</summary>
/// <param name="body">The body of the HTTP response.</param>
internal sealed class EventStream(Stream body)
{
    /// <summary>Sends an event. It waits until the reader has room.</summary>
    /// <param name="name">The event's name, a plain word.</param>
    /// <param name="data">Its content; JSON has no line breaks of its own.</param>
    /// <param name="type">The JSON contract of the content.</param>
    /// <param name="cancellationToken">Cancels the sending.</param>
    public async Task SendAsync<T>(string name, T data, JsonTypeInfo<T> type, CancellationToken cancellationToken)
    {
        await body.WriteAsync(Encoding.UTF8.GetBytes($"event: {name}\ndata: "), cancellationToken);
        await body.WriteAsync(JsonSerializer.SerializeToUtf8Bytes(data, type), cancellationToken);
        await body.WriteAsync("\n\n"u8.ToArray(), cancellationToken);
        await body.FlushAsync(cancellationToken);
    }
}
