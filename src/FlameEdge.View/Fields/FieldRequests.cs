using FlameEdge.Diagnostics;
using FlameEdge.Live.Fields;
using FlameEdge.View.People;
using FlameEdge.View.Serving;
using Microsoft.AspNetCore.Http;

namespace FlameEdge.View.Fields;

/// <summary>Forwards the page's requests about fields to <c>watch</c>.</summary>
/// <param name="folder">The folder of <c>watch</c>; null if the page runs without its search.</param>
internal sealed class FieldRequests(string? folder, PageRequests requests, TimeProvider time)
{
    private const string NoSearch = "This dashboard has no search for sensors. Open the dashboard of 'flame-edge watch' on the gateway.";

    private readonly FieldExchange? _exchange = folder is [_, ..] ? new(folder, time) : null;

    /// <summary>Sends the list of fields, after the change that the request may name. A viewer may only list.</summary>
    public async Task SendAsync(HttpContext context)
    {
        if (await PageRequests.ReadAsync(context, FieldJson.Default.FieldRequest) is { } request)
        {
            var isAllowed = request is { Dataset: null, Field: null } || Visitor.Of(context) is { MayAct: true };
            await (
                isAllowed ? requests.DoAsync(context, token => ForwardAsync(context.Response, request, token)) : Rights.RefuseAsync(context)
            );
        }
    }

    private async Task ForwardAsync(HttpResponse response, FieldRequest request, CancellationToken cancellationToken)
    {
        var reply = await (_exchange ?? throw new TopologyException(NoSearch)).AskAsync(request, cancellationToken);
        var list = reply.List ?? throw new TopologyException($"{reply.Problem}");
        response.StatusCode = StatusCodes.Status200OK;
        await response.WriteAsJsonAsync(list, FieldJson.Default.FieldList, cancellationToken: cancellationToken);
    }
}
