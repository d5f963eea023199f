using System.Text.Json;
using System.Text.Json.Serialization.Metadata;
using FlameEdge.Diagnostics;
using FlameEdge.Waiting;
using Microsoft.AspNetCore.Http;

namespace FlameEdge.View.Serving;

/// <summary>Runs the page's requests and turns failures into readable error responses.</summary>
/// <param name="client">The client, which must be connected for a request to run.</param>
internal sealed class PageRequests(FlameEdgeClient client, TimeProvider time)
{
    private static readonly TimeSpan s_timeout = TimeSpan.FromSeconds(15);

    /// <summary>Reads a request's JSON. If it is invalid, sends an error response and returns null.</summary>
    public static async Task<T?> ReadAsync<T>(HttpContext context, JsonTypeInfo<T> type)
        where T : class
    {
        T? request = null;
        try
        {
            request = context.Request.HasJsonContentType()
                ? await JsonSerializer.DeserializeAsync(context.Request.Body, type, context.RequestAborted)
                : null;
        }
        catch (Exception error) when (error is JsonException or BadHttpRequestException)
        {
            // The body is not JSON, or it is too long.
        }

        if (request is null)
        {
            await RefuseAsync(context);
        }

        return request;
    }

    /// <summary>Rejects a request that lacks fields which the page always sends.</summary>
    public static Task RefuseAsync(HttpContext context) =>
        Refusal.SendAsync(context, StatusCodes.Status400BadRequest, "The request is not what the dashboard sends. Reload the page.");

    /// <summary>Runs a request with a timeout.</summary>
    /// <param name="context">The page's request, which gets an error response on failure.</param>
    /// <param name="doAsync">The action. It writes the response itself, or leaves it empty.</param>
    public async Task DoAsync(HttpContext context, Func<CancellationToken, Task> doAsync)
    {
        if (!client.IsConnected)
        {
            await Refusal.SendAsync(context, StatusCodes.Status502BadGateway, "The broker is not connected. Try again when it is back.");
            return;
        }

        using var deadline = new Deadline(s_timeout, time, context.RequestAborted);
        try
        {
            context.Response.StatusCode = StatusCodes.Status204NoContent;
            await doAsync(deadline.Token);
        }
        catch (ArgumentException error)
        {
            // Removes the parameter name that .NET appends to the message.
            await Refusal.SendAsync(context, StatusCodes.Status400BadRequest, error.Message.Split(" (Parameter '")[0]);
        }
        catch (TopologyException error)
        {
            await Refusal.SendAsync(context, StatusCodes.Status400BadRequest, error.Message);
        }
        catch (FlameEdgeException error)
        {
            await Refusal.SendAsync(context, StatusCodes.Status502BadGateway, error.Message);
        }
        catch (OperationCanceledException) when (!context.RequestAborted.IsCancellationRequested)
        {
            await Refusal.SendAsync(
                context,
                StatusCodes.Status502BadGateway,
                $"The request did not finish within {s_timeout.TotalSeconds:0} s."
            );
        }
    }
}
