using FlameEdge.Diagnostics;

namespace FlameEdge.Topology;

/// <summary>A fault in a job file, with its position and a message that includes the remedy.</summary>
internal sealed record SpecProblem(SpecPosition Position, string Message)
{
    /// <summary>The path of the key, such as <c>monitors[0].peers</c>; empty if the problem is not about one key.</summary>
    internal string Key { get; init; } = string.Empty;

    /// <summary>The message without the name of the key's element.</summary>
    internal string Why { get; init; } = string.Empty;

    public override string ToString() => $"{Position}: {Message}";
}

/// <summary>Collects problems and notes while a job is read. A problem rejects the job; a note does not.</summary>
internal sealed class SpecProblems
{
    /// <summary>
    /// The maximum number of problems, and of notes, that are kept. Further ones are only counted, since a hundred are enough to show that
    /// a file is wrong.
    /// </summary>
    public const int Kept = 100;

    private readonly List<SpecProblem> _problems = [];
    private readonly List<string> _notes = [];
    private readonly HashSet<(SpecPosition, string)> _known = [];

    /// <summary>The problems, in the order they were found.</summary>
    public IReadOnlyList<SpecProblem> All => _problems;

    /// <summary>The number of problems found, including those that were not kept.</summary>
    public int Count { get; private set; }

    /// <summary>Notes on what the reader did that the author may not expect, such as changing a name.</summary>
    public IReadOnlyList<string> Notes => _notes;

    /// <summary>The number of notes, including those that were not kept.</summary>
    public int NoteCount { get; private set; }

    /// <summary>True if there are no problems.</summary>
    public bool IsEmpty => Count == 0;

    /// <summary>True while another problem would still be kept; suggestions are not worth computing otherwise.</summary>
    internal bool HasRoom => Count < Kept;

    /// <summary>Reports a problem at a node.</summary>
    public void Add(SpecNode at, string message) => Add(at.Position, message);

    /// <summary>Reports a problem at a position. A repeated problem is ignored.</summary>
    public void Add(SpecPosition at, string message) => Add(new SpecProblem(at, message));

    internal void Add(SpecProblem found)
    {
        var problem = found with
        {
            Position = found.Position with { File = Plain(found.Position.File) },
            Message = Excerpt.InQuotes(Plain(found.Message)),
            Why = Excerpt.InQuotes(Plain(found.Why)),
        };
        if (!_known.Add((problem.Position, problem.Message)))
        {
            return;
        }

        Count++;
        if (_problems.Count < Kept)
        {
            _problems.Add(problem);
        }
    }

    /// <summary>Adds a note for the author. A note does not reject the job.</summary>
    public void Note(string message)
    {
        if (NoteCount < Kept)
        {
            _notes.Add(Excerpt.InQuotes(message));
        }

        NoteCount++;
    }

    /// <summary>Returns the text as one line, without passwords and control characters.</summary>
    private static string Plain(string text) => Passwords.Hide(PlainText.Of(text, ' '));

    /// <summary>Returns " (did you mean 'x'?)" with the nearest of <paramref name="candidates"/>, or an empty text.</summary>
    internal string Hint(string name, IEnumerable<string> candidates) =>
        HasRoom && NearestName.Of(name, candidates) is { } nearest ? $" (did you mean '{nearest}'?)" : "";
}
