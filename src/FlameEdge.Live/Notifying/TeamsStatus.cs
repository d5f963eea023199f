using System.Buffers.Text;
using System.Net;

namespace FlameEdge.Live.Notifying;

/// <summary>A connector of Teams responds with status 200 also if it has throttled a message. The real status is in the text.</summary>
internal static class TeamsStatus
{
    private const int MaxBytes = 1024;

    private static ReadOnlySpan<byte> Mark => "endpoint returned HTTP error "u8;

    /// <summary>The status in the text of the response, or else the response's own.</summary>
    public static async Task<HttpStatusCode> ReadAsync(HttpResponseMessage response, CancellationToken cancellationToken)
    {
        await using var stream = await response.Content.ReadAsStreamAsync(cancellationToken);
        var start = new byte[MaxBytes];
        var length = await stream.ReadAtLeastAsync(start, start.Length, throwOnEndOfStream: false, cancellationToken);
        var text = start.AsSpan(0, length);
        return text.IndexOf(Mark) is >= 0 and var at && Utf8Parser.TryParse(text[(at + Mark.Length)..], out int status, out _)
            ? (HttpStatusCode)status
            : response.StatusCode;
    }
}
