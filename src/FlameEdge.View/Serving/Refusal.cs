using Microsoft.AspNetCore.Http;

namespace FlameEdge.View.Serving;

/// <summary>Why a request was refused.</summary>
/// <param name="Error">A readable error message.</param>
internal sealed record Refusal(string Error)
{
    /// <summary>Sends an error response with this status code and message.</summary>
    public static Task SendAsync(HttpContext context, int code, string error)
    {
        context.Response.StatusCode = code;
        return context.Response.WriteAsJsonAsync(new(error), ViewJson.Default.Refusal, cancellationToken: context.RequestAborted);
    }
}
