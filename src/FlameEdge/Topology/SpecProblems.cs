using FlameEdge.Diagnostics;

namespace FlameEdge.Topology.Reading;

/// <summary>Something a job cannot work with: where it stands, what it is, and what to do about it.</summary>
public sealed record SpecProblem(SpecPosition Position, string Message)
{
    /// <inheritdoc/>
    public override string ToString() => $"{Position}: {Message}";
}

/// <summary>Everything found while a job is read: problems, which refuse it, and notes, which do not.</summary>
public sealed class SpecProblems
{
    /// <summary>How many are kept; further ones are only counted, since a hundred lines are enough to know that a file is wrong.</summary>
    public const int Kept = 100;

    private readonly List<SpecProblem> _problems = [];
    private readonly List<string> _notes = [];
    private readonly HashSet<SpecProblem> _known = [];

    /// <summary>The problems, in the order they were found.</summary>
    public IReadOnlyList<SpecProblem> All => _problems;

    /// <summary>Problems found, kept or not.</summary>
    public int Count { get; private set; }

    /// <summary>What the reader did that the author may not expect, such as a changed name.</summary>
    public IReadOnlyList<string> Notes => _notes;

    /// <summary>Notes made, kept or not.</summary>
    public int NoteCount { get; private set; }

    /// <summary>True where nothing refuses the job.</summary>
    public bool IsEmpty => Count == 0;

    /// <summary>True while another problem would still be kept; suggestions are not worth computing otherwise.</summary>
    internal bool HasRoom => Count < Kept;

    /// <summary>Reports a problem at a node.</summary>
    public void Add(SpecNode at, string message) => Add(at.Position, message);

    /// <summary>Reports a problem at a place; the same one again adds nothing.</summary>
    public void Add(SpecPosition at, string message)
    {
        var problem = new SpecProblem(at with { File = Plain(at.File) }, Excerpt.InQuotes(Plain(message)));
        if (!_known.Add(problem))
        {
            return;
        }

        Count++;
        if (_problems.Count < Kept)
        {
            _problems.Add(problem);
        }
    }

    /// <summary>Tells the author something that refuses nothing.</summary>
    public void Note(string message)
    {
        if (NoteCount < Kept)
        {
            _notes.Add(Excerpt.InQuotes(message));
        }

        NoteCount++;
    }

    /// <summary>In one line, without passwords, and without the control characters of a terminal.</summary>
    private static string Plain(string text) =>
        Passwords.Hide(text.Any(char.IsControl) ? string.Concat(text.Select(letter => char.IsControl(letter) ? ' ' : letter)) : text);

    /// <summary>" (did you mean 'x'?)" with the nearest of <paramref name="candidates"/>, or nothing.</summary>
    internal string Hint(string name, IEnumerable<string> candidates) =>
        HasRoom && NearestName.Of(name, candidates) is { } nearest ? $" (did you mean '{nearest}'?)" : "";
}
