using FlameEdge.Testing;

namespace FlameEdge.View.Tests.Browsing;

/// <summary>Takes the pictures of docs/view.md. ./test long view-pictures starts the fleet that they show.</summary>
public class PagePictures(Chromium chromium)
{
    [Theory(Explicit = true)]
    [InlineData("view", "open=gw-2/cnc/cnc-2", "document.querySelectorAll('.curve .end[d^=M]').length === 8", 972)]
    [InlineData("view-device", "device=gw-2/cnc/cnc-2&hours=1", "document.querySelector('#device-view .plot path')", 1150)]
    [InlineData(
        "view-job",
        "job=three-machines",
        "document.querySelector('.graph svg use') && document.querySelectorAll('.plot path').length > 1",
        1000
    )]
    public async Task A_picture_of_the_page(string name, string part, string isDrawn, int height)
    {
        var address = Environment.GetEnvironmentVariable("FLAMEEDGE_PAGE")
            ?? throw new InvalidOperationException("FLAMEEDGE_PAGE must be the address that flame-edge view has printed");
        await using var tab = await chromium.OpenAsync(new($"{address}#{part}"), height: height);
        await tab.UntilAsync($"Boolean({isDrawn})");
        await Task.Delay(TimeSpan.FromSeconds(1), TimeProvider.System); // Nothing signals that the rest of the page is drawn.

        await tab.Page.ScreenshotAsync(Path.Combine(SharedData.RepositoryRoot, "docs", "pictures", $"{name}.png"));
    }
}
