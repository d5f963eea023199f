using System.Text;
using System.Text.Json;
using System.Text.Json.Serialization.Metadata;

namespace FlameEdge.View.Serving;

/// <summary>Writes server-sent events to one page.</summary>
/// <param name="body">The body of the HTTP response.</param>
internal sealed class EventStream(Stream body)
{
    /// <summary>Sends an event. Waits if the browser reads too slowly.</summary>
    /// <param name="name">The event's name, a plain word.</param>
    /// <param name="data">The event's content. It is written as JSON on one line.</param>
    /// <param name="type">The JSON contract of the content.</param>
    public async Task SendAsync<T>(string name, T data, JsonTypeInfo<T> type, CancellationToken cancellationToken)
    {
        await body.WriteAsync(Encoding.UTF8.GetBytes($"event: {name}\ndata: "), cancellationToken);
        await body.WriteAsync(JsonSerializer.SerializeToUtf8Bytes(data, type), cancellationToken);
        await body.WriteAsync("\n\n"u8.ToArray(), cancellationToken);
        await body.FlushAsync(cancellationToken);
    }
}
