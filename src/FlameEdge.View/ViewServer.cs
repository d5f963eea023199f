using FlameEdge.Diagnostics;
using FlameEdge.View.Agents;
using FlameEdge.View.Devices;
using FlameEdge.View.Fields;
using FlameEdge.View.Jobs;
using FlameEdge.View.Journal;
using FlameEdge.View.People;
using FlameEdge.View.Serving;
using Microsoft.AspNetCore.Authorization;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace FlameEdge.View;

/// <summary>Serves the page to browsers.</summary>
internal sealed class ViewServer : IAsyncDisposable
{
    /// <summary>The maximum size of a request body, in bytes. An answer needs a few dozen.</summary>
    public const int LongestBody = 16 * 1024;

    // A browser opens six connections.
    private const int MaxConnections = 128;
    private static readonly TimeSpan s_shutdownTimeout = TimeSpan.FromSeconds(3);
    private readonly WebApplication _app;

    private ViewServer(WebApplication app, Uri address)
    {
        _app = app;
        Address = address;
    }

    /// <summary>
    /// The address to open in a browser. On this machine and without a password, it contains the key, which gives all rights.
    /// </summary>
    public Uri Address { get; }

    /// <summary>All routes.</summary>
    public IEnumerable<RouteEndpoint> Routes =>
        ((IEndpointRouteBuilder)_app).DataSources.SelectMany(static source => source.Endpoints).OfType<RouteEndpoint>();

    /// <summary>Starts the server.</summary>
    /// <param name="settings">
    /// The section <c>FlameEdge</c> for the broker; <c>View</c> for the page's own address, see <see cref="PageEntrance.Read"/>.
    /// </param>
    /// <param name="log">Receives warnings for the user.</param>
    /// <exception cref="TopologyException">
    /// The address or port is invalid, or other computers could reach the page without TLS or without any password.
    /// </exception>
    /// <exception cref="IOException">The port is taken.</exception>
    public static async Task<ViewServer> StartAsync(IConfiguration settings, TextWriter log, TimeProvider time)
    {
        var entrance = PageEntrance.Read(settings.GetSection("View"), log, time);
        var key = KeyOf(settings, entrance.Password, log);
        var files = new PageFiles();
        var admission = new Admission(entrance, key, files);

        // Uses an empty builder, so that a settings file in the current folder or a variable cannot open another port.
        var builder = WebApplication.CreateEmptyBuilder(new());
        builder
            .WebHost.UseKestrelCore()
            .ConfigureKestrel(options =>
            {
                options.AddServerHeader = false;
                options.Limits.MaxRequestBodySize = LongestBody;
                options.Limits.MaxConcurrentConnections = MaxConnections;
                options.Listen(entrance.Endpoint, listen =>
                {
                    if (entrance.Certificate is { } certificate)
                    {
                        listen.UseHttps(https => https.ServerCertificateSelector = (_, _) => certificate.Current);
                    }
                });
            });
        builder
            .Services.AddRoutingCore()
            .AddSingleton(time)
            .Configure<HostOptions>(static options => options.ShutdownTimeout = s_shutdownTimeout);
        LoginCookie.AddTo(builder.Services, key);
        builder
            .Services.AddAuthorization(static options => options.FallbackPolicy = Rights.Act)
            .AddSingleton<IAuthorizationMiddlewareResultHandler>(admission);
        builder.Services.AddFlameEdge(settings).AddClient();
        builder.Services.AddSingleton(services => new DeviceBoard(services.GetRequiredService<FlameEdgeClient>(), log, time));
        builder.Services.AddHostedService(static services => services.GetRequiredService<DeviceBoard>());
        builder.Services.AddSingleton<ClassBoard>().AddHostedService(static services => services.GetRequiredService<ClassBoard>());
        builder.Services.AddSingleton<AgentBoard>().AddHostedService(static services => services.GetRequiredService<AgentBoard>());
        builder.Services.AddSingleton<JobBoard>().AddHostedService(static services => services.GetRequiredService<JobBoard>());
        builder.Services.AddSingleton<ProblemBoard>().AddHostedService(static services => services.GetRequiredService<ProblemBoard>());
        if (settings["FlameEdge:Mqtt:CertificateFile"] is { Length: > 0 })
        {
            builder.Services.AddSingleton<CertificateWarning>();
            builder.Services.AddHostedService(static services => services.GetRequiredService<CertificateWarning>());
        }

        var app = builder.Build();
        try
        {
            app.Use(new RequestGuard(entrance.Proxy).InvokeAsync).UseAuthentication().Use(admission.InvokeAsync).UseAuthorization();
            new LoginPosts(entrance, files, time).Map(app);
            MapRoutes(app, settings, files, time);
            await app.StartAsync();
            return new(app, entrance.AddressOf(new Uri(app.Urls.Single()).Port, key));
        }
        catch
        {
            await app.DisposeAsync();
            throw;
        }
    }

    /// <summary>Serves until the process is asked to end.</summary>
    /// <param name="input">The standard input from the parent program. The server also stops when this stream ends. Null for none.</param>
    public async Task RunAsync(Stream? input, CancellationToken cancellationToken)
    {
        var stopped = _app.WaitForShutdownAsync(cancellationToken);
        await (
            input is null
                ? stopped
                : Task.WhenAny(stopped, Task.Run(() => input.CopyToAsync(Stream.Null, cancellationToken), cancellationToken))
        );
        foreach (
            var failed in _app
                .Services.GetServices<IHostedService>()
                .OfType<BackgroundService>()
                .Select(static service => service.ExecuteTask)
                .Where(static task => task?.IsFaulted == true)
        )
        {
            await failed!; // Rethrows the error for which .NET has silently stopped the server.
        }
    }

    /// <summary>Ends all streams and disconnects.</summary>
    public async ValueTask DisposeAsync()
    {
        await _app.StopAsync();
        await _app.DisposeAsync();
    }

    private static void MapRoutes(WebApplication app, IConfiguration settings, PageFiles files, TimeProvider time)
    {
        var board = app.Services.GetRequiredService<DeviceBoard>();
        var client = app.Services.GetRequiredService<FlameEdgeClient>();
        var requests = new PageRequests(client, time);
        var certificates = app.Services.GetService<CertificateWarning>();
        var beat = new StatusBeat(client, settings["FlameEdge:Mqtt:Broker"] ?? "mqtt://localhost:1883", certificates, time);
        var problems = app.Services.GetRequiredService<ProblemBoard>();
        var devices = new DeviceStreams(board, app.Services.GetRequiredService<ClassBoard>(), problems, beat, new(app.Lifetime));
        var posts = new DevicePosts(board, client, requests);
        app.MapGet("/api/devices", devices.SendAsync).AllowViewers();
        app.MapPost("/api/answer", posts.AnswerAsync);
        app.MapPost("/api/command", posts.CommandAsync);
        app.MapPost("/api/label", posts.LabelAsync);
        app.MapGet("/api/spectrum", new DeviceSpectra(board, client, requests).SendAsync).AllowViewers();
        app.MapGet("/api/history", new DeviceHistories(board, client, requests, time).SendAsync).AllowViewers();
        app.MapGet(
                "/api/journal",
                new JournalQueries(board, app.Services.GetRequiredService<ClassBoard>(), client, requests, time).SendAsync
            )
            .AllowViewers();
        app.MapGet("/api/curve", new DeviceCurves(board, client, requests, time).SendAsync).AllowViewers();
        app.MapGet("/api/agents", new AgentStreams(app.Services.GetRequiredService<AgentBoard>(), beat, new(app.Lifetime)).SendAsync)
            .AllowViewers();
        app.MapPost("/api/fields", new FieldRequests(settings["View:WatchFolder"], requests, time).SendAsync).AllowViewers();
        JobEndpoints.Map(app, requests, beat, time);
        app.MapGet("/{**path}", files.SendAsync).AllowViewers();
    }

    private static PageKey KeyOf(IConfiguration settings, PagePassword? password, TextWriter log)
    {
        string[] login = ["Mqtt:Broker", "Mqtt:Prefix", "Mqtt:User", "Mqtt:CertificateFile", "Client:Name"];
        var secret = PageSecret.Keep(settings["View:SecretFile"], settings["View:NewKey"] == "true", log);
        return new(secret, string.Join('\n', login.Select(name => LoginPart(name, settings[$"FlameEdge:{name}"]))), password);

        // A path is relative on the command line, and absolute in the settings file that watch writes.
        static string? LoginPart(string name, string? value) =>
            name.EndsWith("File", StringComparison.Ordinal) ? Path.GetFileName(value) : value;
    }
}
