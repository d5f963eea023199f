using FlameEdge.JobFile.Reading;
using FlameEdge.Live.Answers;
using FlameEdge.Live.Devices;
using FlameEdge.Telemetry;
using FlameEdge.Telemetry.Collecting;

namespace FlameEdge.Live.Running;

/// <summary>Checks and carries out the commands that rename or remove a class.</summary>
internal sealed class ClassCorrections(DatasetMonitor monitor, AddedClasses added, LabelEditor editor, TimeProvider time)
{
    private ClassChanges _recorded = added.Changes;
    private readonly Dictionary<string, string?> _senders = new(StringComparer.Ordinal);

    /// <summary>Returns null, or the reason why the command is rejected.</summary>
    public async Task<string?> DoAsync(ClassCommand command, string? by, CancellationToken cancellationToken)
    {
        var change = command.ChangeAt(added.Changes.NextTime(time.GetUtcNow()));
        if (change.From is not { } from || added.Changes.Has(change))
        {
            return null;
        }

        if ((ProblemOfOld(from) ?? (change.To is { } to ? ProblemOfNew(from, to, command.New) : null)) is { } why)
        {
            return why;
        }

        await editor.ChangeAsync(change, cancellationToken);
        _senders[change.Id] = by;
        return null;
    }

    /// <summary>Writes new changes to the journal, also those that have come from a neighbour.</summary>
    public void Record()
    {
        var changes = added.Changes;
        foreach (var change in changes == _recorded ? [] : changes.All.Except(_recorded.All))
        {
            if (change.From is { } from)
            {
                monitor.Requests.NoteChange(from, change.To, _senders.GetValueOrDefault(change.Id));
            }
        }

        _senders.Clear();
        _recorded = changes;
    }

    private string? ProblemOfOld(string name)
    {
        var terms = monitor.Terms;
        if (terms.Classes.Select(ComposedText.Of).Contains(name))
        {
            return $"{ReceivedText.Quote(name)} is in the dataset's 'classes'; change it there";
        }

        var names = new ClassNames(terms.AllClasses);
        return terms.AllClasses.Contains(name) ? null : $"{ReceivedText.Quote(name)} is none of the classes {names.All}{names.Hint(name)}";
    }

    private string? ProblemOfNew(string from, string to, bool isNew)
    {
        string[] others = [.. monitor.Terms.AllClasses.Select(ComposedText.Of).Where(name => name != from)];
        return AddedClasses.Alike(to, others) switch
        {
            _ when to == from => $"the class is called {ReceivedText.Quote(to)} already",
            _ when others.Contains(to) => null,
            { } alike when !isNew => $"{ReceivedText.Quote(to)} is a new name; did you mean '{alike}'? If not, add \"new\":true, or --new",
            _ => AddedClasses.ProblemOfName(to),
        };
    }
}
