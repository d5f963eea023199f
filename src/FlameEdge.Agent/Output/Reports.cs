using FlameEdge.Topology;

namespace FlameEdge.Agent.Output;

/// <summary>Prints the notes and problems of a job file, one line each.</summary>
internal static class Reports
{
    /// <summary>Writes the notes first and the problems last, so that the last line shows what to do next.</summary>
    public static void Write(TextWriter error, SpecProblems found)
    {
        foreach (var note in found.Notes)
        {
            error.WriteLine(note);
        }

        More(error, found.NoteCount - found.Notes.Count, "notes");
        foreach (var problem in found.All)
        {
            error.WriteLine(problem);
        }

        More(error, found.Count - found.All.Count, "problems");
    }

    private static void More(TextWriter error, int count, string what)
    {
        if (count > 0)
        {
            error.WriteLine($"… and {count} more {what}");
        }
    }
}
