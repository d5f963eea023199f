using FlameEdge.Client.Jobs;
using FlameEdge.Testing;

namespace FlameEdge.Tests.Loops;

/// <summary>The notes that say which local file has a frozen base.</summary>
public class StartFileTests
{
    [Fact]
    public void A_new_note_replaces_the_oldest_of_a_full_folder()
    {
        using var folder = new TemporaryFolder();
        Directory.CreateDirectory(folder["notes"]);
        foreach (var day in Enumerable.Range(0, StartFiles.MaxNotes))
        {
            File.WriteAllText(folder[$"notes/{day}"], "");
            File.SetLastWriteTimeUtc(folder[$"notes/{day}"], new DateTime(2020, 1, 1, 0, 0, 0, DateTimeKind.Utc).AddDays(day));
        }

        new StartFiles(folder["notes"]).Remember("hashes", folder["first"]);

        var notes = Directory.GetFiles(folder["notes"]).Select(File.ReadAllText).ToList();
        Assert.Equal(StartFiles.MaxNotes, notes.Count);
        Assert.Contains(folder["first"], notes);
        Assert.False(File.Exists(folder["notes/0"]));
    }

    [Fact]
    public void A_folder_that_cannot_be_made_fails_no_submission()
    {
        using var folder = new TemporaryFolder();
        File.WriteAllText(folder["home"], "");

        Assert.Null(Record.Exception(() => new StartFiles(folder["home/notes"]).Remember("hashes", folder["first"])));
    }
}
