using FlameEdge.Live.People;
using FlameEdge.View.Serving;
using Microsoft.AspNetCore.Authorization;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;

namespace FlameEdge.View.People;

/// <summary>The rights that routes need. A route that states none needs <see cref="Act"/>.</summary>
internal static class Rights
{
    public static AuthorizationPolicy View { get; } = new AuthorizationPolicyBuilder().RequireRole(Person.View, Person.Act).Build();

    public static AuthorizationPolicy Act { get; } = new AuthorizationPolicyBuilder().RequireRole(Person.Act).Build();

    /// <summary>Opens a route to people who may only view.</summary>
    public static void AllowViewers(this IEndpointConventionBuilder route) => route.RequireAuthorization(View);

    /// <summary>Rejects an action of a person who may only view.</summary>
    public static Task RefuseAsync(HttpContext context) =>
        Refusal.SendAsync(context, StatusCodes.Status403Forbidden, "Your login may view, but not act. Ask the dashboard's owner.");
}
