using FlameEdge.JobFile.Reading;

namespace FlameEdge.Telemetry.Collecting;

/// <summary>Corrects the stored labels of a dataset. The caller holds <see cref="AddedClasses.Answers"/>.</summary>
/// <param name="named">The classes of the settings.</param>
internal sealed class LabelEditor(AnswerRows rows, AddedClasses added, IReadOnlyList<string> named, TimeProvider time)
{
    /// <summary>Adds a class that a person has answered, also if its name was given up before. Returns why not, or null.</summary>
    public async Task<string?> AddAsync(string name, CancellationToken cancellationToken)
    {
        if (added.Changes.NameOf(name, named) != name)
        {
            await added.ChangeAsync(
                new(ClassChange.NewId(), added.Changes.NextTime(time.GetUtcNow()), null, name),
                named,
                cancellationToken
            );
        }

        return await added.AddAsync(name, named, cancellationToken);
    }

    /// <summary>Renames, merges or removes a class with its rows, unless this change was applied before.</summary>
    /// <remarks>The rows come first. After a kill in between, the change arrives again and finds only the name left.</remarks>
    public async Task ChangeAsync(ClassChange change, CancellationToken cancellationToken)
    {
        if (added.Changes.Has(change))
        {
            return;
        }

        var to = added.Changes.With(change).OutcomeOf(change, named);
        var isInUse = change.From is { } from && to != from && await MoveAsync(from, to, change.Time, cancellationToken);
        await added.ChangeAsync(change, named, cancellationToken);
        if (isInUse && change.From is { } kept)
        {
            await AddAsync(kept, cancellationToken);
        }
    }

    /// <summary>The labels that an answer is about to replace.</summary>
    public async Task<StoredAnswers> ReplacedByAsync(LastAnswer last, CancellationToken cancellationToken)
    {
        var stored = await rows.LoadAsync(cancellationToken);
        return new(stored.Forms, [.. PartOf(stored, last)]);
    }

    /// <summary>Gives the time of an answer the labels that it had before.</summary>
    public async Task RestoreAsync(LastAnswer last, StoredAnswers before, CancellationToken cancellationToken)
    {
        var stored = await rows.LoadAsync(cancellationToken);
        List<StoredAnswer> restored =
        [
            .. from answer in before.Answers
            let name = added.Changes.NameOf(answer.Class, named)
            where name is not null
            select answer with
            {
                Class = name,
            },
        ];
        var takenBack = PartOf(stored, last)
            .Where(now => !restored.Exists(then => then.Class == now.Class && !now.Times.Except(then.Times).Any()));
        var others = stored.Answers.Select(answer => answer.Device == last.Level ? answer.Only(at => !last.Covers(at)) : answer);
        var forms = stored
            .Forms.UnionBy(before.Forms, static form => form.Key, StringComparer.Ordinal)
            .ToDictionary(StringComparer.Ordinal);
        await rows.SaveAsync(
            stored.TakingBack(takenBack.Select(static answer => answer.Class), time.GetUtcNow()) with
            {
                Forms = forms,
            },
            [.. others.Where(static answer => answer.Times.Length > 0), .. Numbered(restored, stored)],
            cancellationToken
        );
    }

    private static IEnumerable<StoredAnswer> PartOf(StoredAnswers stored, LastAnswer last) =>
        stored
            .Answers.Where(answer => answer.Device == last.Level)
            .Select(answer => answer.Only(last.Covers))
            .Where(static part => part.Times.Length > 0);

    // A live site learns only answers with a new number.
    private static IEnumerable<StoredAnswer> Numbered(IEnumerable<StoredAnswer> answers, StoredAnswers stored) =>
        answers.Select((answer, index) => answer with { Number = stored.LastNumber(answer.Class) + index + 1 });

    // Returns true if rows stay. A gateway that learns of a removal late keeps the faults that it has had since.
    private async Task<bool> MoveAsync(string from, string? to, long at, CancellationToken cancellationToken)
    {
        var stored = await rows.LoadAsync(cancellationToken);
        var ofClass = stored.Answers.Where(answer => ComposedText.Of(answer.Class) == from).ToList();
        var moved = ofClass.FindAll(answer => to is not null || !Array.Exists(answer.Times, row => row > at));
        var next = stored.TakingBack([from], time.GetUtcNow());
        if (to is not null && stored.TakenBack?.GetValueOrDefault(from) is > 0 and var count && next.TakenBack is { } counts)
        {
            counts[to] = Math.Max(count, counts.GetValueOrDefault(to));
        }

        var renamed = to is null ? [] : Numbered(moved.Select(answer => answer with { Class = to }), stored);
        await rows.SaveAsync(next, [.. stored.Answers.Except(moved), .. renamed], cancellationToken);
        return moved.Count < ofClass.Count;
    }
}
