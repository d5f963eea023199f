using FlameEdge.Channels;
using FlameEdge.Live.Journal;

namespace FlameEdge.Tests.Live.Journal;

/// <summary>Reads a whole journal, page by page.</summary>
internal static class JournalPages
{
    public static async Task<List<JournalPage>> PagesAsync(
        this AgentJournal journal,
        string dataset = "all",
        string device = "all",
        double days = 400
    )
    {
        var pages = new List<JournalPage>();
        do
        {
            var request = new JournalRequest(TimeSpan.FromDays(days), "a1") { Before = pages.LastOrDefault()?.Next };
            pages.Add(await journal.ReadAsync(new(new("line-3"), dataset, device, LiveKind.Command), request, CancellationToken.None));
        } while (pages[^1].Next is not null);
        return pages;
    }

    /// <summary>The entries, the oldest first.</summary>
    public static List<JournalEntry> Entries(this List<JournalPage> pages) => [.. pages.SelectMany(static page => page.Journal).Reverse()];

    public static async Task<List<string>> JournalAsync(this PlayedAgent agent) =>
        (await agent.Journal.PagesAsync()).Entries().ConvertAll(static entry => $"{entry.Device} {entry.Event}: {entry.Text}");

    /// <summary>Sends a command that must be accepted, and lets two seconds pass.</summary>
    public static Task CommandAsync(this PlayedAgent agent, string command, string level = "a")
    {
        Assert.Null(agent.Monitor.Requests.Command(level, command));
        return agent.PlayAsync(TimeSpan.FromSeconds(2), TimeSpan.FromSeconds(1));
    }
}
