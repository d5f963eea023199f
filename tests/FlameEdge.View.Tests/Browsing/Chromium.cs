using FlameEdge.View.Tests.Browsing;
using PuppeteerSharp;

[assembly: AssemblyFixture(typeof(Chromium))]

namespace FlameEdge.View.Tests.Browsing;

/// <summary>A real Chromium for all tests. Each page that it opens has cookies of its own. It can reach this machine only.</summary>
public sealed class Chromium : IAsyncDisposable
{
    private const string Absent = "chromium is not installed (run ./test setup)";

    // The same engine without the browser's own windows, which take most of the time of a short test.
    private const string Shell = "/usr/bin/chromium-headless-shell";

    private static readonly string[] s_programs = [Shell, "/usr/bin/chromium", "/usr/bin/chromium-browser", "/usr/bin/google-chrome"];
    private readonly Lazy<Task<IBrowser>> _browser = new(LaunchAsync);

    /// <summary>Opens an address in a window of its own.</summary>
    /// <param name="address">What to open.</param>
    /// <param name="width">Width of the window.</param>
    /// <param name="isDark">True for a person who prefers dark colours.</param>
    /// <param name="height">Height of the window.</param>
    public async Task<Tab> OpenAsync(Uri address, int width = 1280, bool isDark = false, int height = 860)
    {
        var window = await (await _browser.Value).CreateBrowserContextAsync();
        var page = await window.NewPageAsync();
        await page.SetViewportAsync(new() { Width = width, Height = height });
        await page.EmulateMediaFeaturesAsync([new() { MediaFeature = MediaFeature.PrefersColorScheme, Value = isDark ? "dark" : "light" }]);
        var tab = new Tab(window, page);
        await tab.GoToAsync(address);
        return tab;
    }

    /// <summary>The processes that draw pages: their ids and the seconds that each has computed.</summary>
    public async Task<IReadOnlyDictionary<int, double>> RenderersAsync()
    {
        var session = await (await _browser.Value).Target.CreateCDPSessionAsync();
        var processes = await session.SendAsync("SystemInfo.getProcessInfo");
        return processes!
            .Value.GetProperty("processInfo")
            .EnumerateArray()
            .Where(static one => one.GetProperty("type").GetString() == "renderer")
            .ToDictionary(static one => one.GetProperty("id").GetInt32(), static one => one.GetProperty("cpuTime").GetDouble());
    }

    public async ValueTask DisposeAsync()
    {
        if (_browser is { IsValueCreated: true, Value: { IsCompletedSuccessfully: true } launched })
        {
            await (await launched).DisposeAsync();
        }
    }

    private static Task<IBrowser> LaunchAsync()
    {
        var program = s_programs.FirstOrDefault(File.Exists);
        if (program is null && Environment.GetEnvironmentVariable("CI") == "true")
        {
            throw new InvalidOperationException(Absent);
        }

        Assert.SkipWhen(program is null, Absent);
        return Puppeteer.LaunchAsync(
            new()
            {
                ExecutablePath = program,
                HeadlessMode = program == Shell ? HeadlessMode.Shell : HeadlessMode.True,
                WaitForInitialPage = false,
                TransportFactory = BrowserTransport.OpenAsync,
                Args =
                [
                    .. Environment.UserName == "root" ? new[] { "--no-sandbox" } : [], // It does not start as root with its sandbox.
                    "\"--host-resolver-rules=MAP view.plant.example 127.0.0.1, MAP * ~NOTFOUND, EXCLUDE 127.0.0.1, EXCLUDE localhost\"",
                    "--disable-quic",
                    "--disable-background-networking",
                    "--disable-component-update",
                    "--disable-sync",
                    "--no-first-run",
                    "--disable-gpu",
                    "--disable-dev-shm-usage",
                ],
            }
        );
    }
}
