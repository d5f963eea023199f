using System.Security.Claims;
using FlameEdge.Live.People;
using FlameEdge.View.Serving;
using Microsoft.AspNetCore.Authorization;
using Microsoft.AspNetCore.Authorization.Policy;
using Microsoft.AspNetCore.Http;

namespace FlameEdge.View.People;

/// <summary>Gives a request the rights of its login, key or password, and answers those that lack a right.</summary>
internal sealed class Admission(PageEntrance entrance, PageKey key, PageFiles files) : IAuthorizationMiddlewareResultHandler
{
    private const string BlockedItem = "blocked";

    /// <summary>Runs after the cookie authentication, and before the authorization.</summary>
    public Task InvokeAsync(HttpContext context, RequestDelegate next)
    {
        var request = context.Request;
        if (TakesKey(request) && HttpMethods.IsGet(request.Method) && request.Path == "/" && key.IsIn(request.Query))
        {
            key.Give(context);
            context.Response.Redirect("/");
            return Task.CompletedTask;
        }

        // A login comes first, so that a person never acts without a name by accident.
        var person = LoginCookie.PersonOf(context.User, entrance.People);
        var visitor = person is not null || HasKeyOrPassword(context) ? new Visitor(person, entrance.People) : null;
        context.Features.Set(visitor);
        context.User = visitor is null
            ? new(new ClaimsIdentity())
            : new(new ClaimsIdentity([new Claim(ClaimTypes.Role, person?.Right ?? Person.Act)], nameof(Admission)));
        return next(context);
    }

    /// <inheritdoc/>
    public Task HandleAsync(
        RequestDelegate next,
        HttpContext context,
        AuthorizationPolicy policy,
        PolicyAuthorizationResult authorizeResult
    ) =>
        authorizeResult.Succeeded ? next(context)
        : authorizeResult.Forbidden ? Rights.RefuseAsync(context)
        : ChallengeAsync(context);

    private static Task SendTextAsync(HttpContext context, string text)
    {
        context.Response.ContentType = "text/plain; charset=utf-8";
        return context.Response.WriteAsync($"{text}\n", context.RequestAborted);
    }

    // The key gives all rights without a name, so it works only on this machine.
    private bool TakesKey(HttpRequest request) => entrance.HasKeyInAddress && !entrance.Proxy.IsForwarded(request);

    private bool HasKeyOrPassword(HttpContext context)
    {
        var hasCookie = (TakesKey(context.Request) || entrance.Password is not null) && key.IsIn(context.Request);
        var isBlocked = false;
        if (!hasCookie && entrance.Password?.IsIn(context.Request, out isBlocked) != true)
        {
            context.Items[BlockedItem] = isBlocked;
            return false;
        }

        // The cookie of an older page is replaced, because browsers do not send it with a link from another site.
        if (!hasCookie || context.Request.Path == "/")
        {
            key.Give(context);
        }

        return true;
    }

    private Task ChallengeAsync(HttpContext context)
    {
        var request = context.Request;
        var response = context.Response;
        if (context.Items[BlockedItem] is true)
        {
            response.StatusCode = StatusCodes.Status429TooManyRequests;
            return SendTextAsync(context, WrongPasswords.TooMany);
        }

        // A browser would cover the login form with its own dialog. Scripts send no Sec-Fetch-Dest, and may wait for the challenge.
        response.StatusCode = StatusCodes.Status401Unauthorized;
        var hasLogins = entrance.People.All.Count > 0;
        var wantsForm = hasLogins && request.Headers.ContainsKey("Sec-Fetch-Dest") && !request.Query.ContainsKey("password");
        if (entrance.Password is not null && !wantsForm)
        {
            response.Headers.WWWAuthenticate = "Basic realm=\"FlameEdge\", charset=\"UTF-8\"";
        }

        // The server sends the form without a redirect, so that a link to a card keeps its part after #.
        return hasLogins && request.Path == "/"
            ? files.SendAsync(context, LoginPosts.Form)
            : SendTextAsync(
                context,
                hasLogins ? "Log in first."
                    : entrance.Password is not null ? "This dashboard needs its password. The user name can be any."
                    : entrance.Proxy.IsForwarded(request)
                        ? "Through a proxy, the dashboard needs logins. Add them with 'flame-edge people add'."
                    : entrance.HasKeyInAddress ? "Open the address that watch or view has printed. It holds the dashboard's key."
                    : "This dashboard has no logins at present. Its owner can check them with 'flame-edge people list'."
            );
    }
}
