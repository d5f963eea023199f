using FlameEdge.View.Serving;
using Microsoft.AspNetCore.Http;

namespace FlameEdge.View.Devices;

/// <summary>Streams devices to open pages: first all devices, then those that have changed. It also sends the fleet's problems.</summary>
internal sealed class DeviceStreams(DeviceBoard board, ClassBoard classes, ProblemBoard problems, StatusBeat beat, EventStreams streams)
{
    /// <summary>Serves one page until it is closed.</summary>
    public Task SendAsync(HttpContext context) => streams.ServeAsync(context, SendAsync);

    private async Task SendAsync(EventStream page, CancellationToken cancellationToken)
    {
        var copy = new PageCopy<LiveDevice>();
        var version = 0L; // Version 0 is the empty board, so nothing is sent before the first devices arrive.
        var classVersion = 0L;
        var sentProblems = ProblemNote.None;
        await beat.RunAsync(page, SendChangesAsync, cancellationToken);

        async Task SendChangesAsync(CancellationToken token)
        {
            if (problems.Note is var note && note != sentProblems)
            {
                sentProblems = note;
                await page.SendAsync("problems", note, ViewJson.Default.ProblemNote, token);
            }

            if (classes.Version is var newestClasses && newestClasses != classVersion)
            {
                classVersion = newestClasses;
                await page.SendAsync("classes", classes.Rows, DeviceJson.Default.IReadOnlyListClassRow, token);
            }

            if (board.Version is var newest && newest != version)
            {
                version = newest;
                await page.SendAsync(
                    "devices",
                    [.. copy.Renew(board.Devices).Select(static change => DeviceRow.Of(change.Item, change.IsGone))],
                    DeviceJson.Default.IReadOnlyListDeviceRow,
                    token
                );
            }
        }
    }
}
