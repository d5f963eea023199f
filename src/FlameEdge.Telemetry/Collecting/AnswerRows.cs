using System.Runtime.InteropServices;
using System.Text.Json;
using FlameEdge.Files;
using FlameEdge.JobFile.Reading;
using FlameEdge.State;

namespace FlameEdge.Telemetry.Collecting;

/// <summary>
/// Stores the rows that people have labelled. They are separate from the reservoir, so that a rare class is not crowded out.
/// </summary>
/// <remarks>
/// Every fifth answer of a class is held out with all its rows. Neighbouring windows are near copies, so they must not be split between
/// training and scoring.
/// </remarks>
/// <param name="form">The present meaning of a row's values. Rows of other settings are read by the names of their values.</param>
internal sealed class AnswerRows(IStateStore state, string dataset, RowForm form)
{
    /// <summary>
    /// The maximum number of rows per class. The limit is lower if rows are very long. Each form of rows has its own.
    /// </summary>
    public const int MaxPerClass = 200;

    /// <summary>The collection of answers, by dataset. Each document is also a file beside the database.</summary>
    public const string Collection = "live_answers";

    private const int HeldAside = 5;

    /// <summary>The form of a window's features. In a dataset of raw samples, a window that has lost its samples is stored in it.</summary>
    public RowForm Watched
    {
        get => field ?? form;
        init;
    }

    /// <summary>Gets a line for the rows that a limit on bytes removes.</summary>
    public Action<string> Warn { get; init; } = static _ => { };

    /// <summary>Rows to learn from.</summary>
    public Task<IReadOnlyList<LabelledRow>> LearnedAsync(CancellationToken cancellationToken) =>
        ReadAsync(isHeldAside: false, cancellationToken);

    /// <summary>The held-out rows, which only score models.</summary>
    public Task<IReadOnlyList<LabelledRow>> HeldAsideAsync(CancellationToken cancellationToken) =>
        ReadAsync(isHeldAside: true, cancellationToken);

    /// <summary>All answers, those of a class in their order.</summary>
    /// <remarks>Includes held-out answers, because a live site is scored on what it predicted before the label came.</remarks>
    public async Task<IReadOnlyList<AnsweredWindows>> AllAsync(CancellationToken cancellationToken)
    {
        var stored = await LoadAsync(cancellationToken);
        return
        [
            .. stored.Answers.Select(answer => new AnsweredWindows(answer.Device, answer.Class, answer.Number, RowsOf(answer, stored))),
        ];
    }

    /// <summary>The answers about one device.</summary>
    public async Task<IReadOnlyList<StoredAnswer>> OfDeviceAsync(string level, CancellationToken cancellationToken) =>
        [.. (await LoadAsync(cancellationToken)).Answers.Where(answer => answer.Device == level)];

    /// <summary>True if a stored row of a device in this period has raw samples.</summary>
    public async Task<bool> HasSamplesAsync(string level, DateTimeOffset from, DateTimeOffset to, CancellationToken cancellationToken)
    {
        var stored = await LoadAsync(cancellationToken);
        return stored
            .Answers.Where(answer => answer.Device == level && stored.Forms[answer.Form].Samples > 0)
            .SelectMany(static answer => answer.Times)
            .Any(time => time >= from.ToUnixTimeMilliseconds() && time <= to.ToUnixTimeMilliseconds());
    }

    /// <summary>Stores an answer durably. It replaces earlier answers for the same time, and takes over their rows.</summary>
    /// <param name="answer">The answer. Without a class, it only removes earlier answers.</param>
    /// <param name="rows">The device's windows of that time.</param>
    /// <param name="cancellationToken">Cancels the operation.</param>
    /// <returns>The number of rows kept. All answers of a class share one limit.</returns>
    public async Task<int> PutAsync(GivenAnswer answer, IReadOnlyList<HistoryRow> rows, CancellationToken cancellationToken)
    {
        var stored = await LoadAsync(cancellationToken);
        var from = answer.From.ToUnixTimeMilliseconds();
        var to = answer.To.ToUnixTimeMilliseconds();
        var replaced = stored
            .Answers.Where(earlier => earlier.Device == answer.Level && Array.Exists(earlier.Times, IsMeant))
            .Where(earlier => answer.Replaces is null || earlier.Class == answer.Replaces)
            .ToList();
        if (answer.Class is null && replaced.Count == 0)
        {
            return 0;
        }

        var answers = stored
            .Answers.Select(earlier => replaced.Contains(earlier) ? earlier.Only(time => !IsMeant(time)) : earlier)
            .Where(static earlier => earlier.Times.Length > 0)
            .ToList();
        var number = stored.LastNumber(answer.Class ?? string.Empty) + 1;
        if (answer.Class is { } name)
        {
            // Rows that were learned must not be used for scoring, so a replaced answer stays in its set.
            var isHeldAside = replaced.Count > 0 ? replaced.TrueForAll(static earlier => earlier.IsHeldAside) : number % HeldAside == 0;
            var parts = PartsOf(rows, replaced.Select(earlier => earlier.Only(IsMeant)), stored).ToList();
            answers.AddRange(
                parts.Select(
                    (part, index) =>
                        new StoredAnswer(answer.Level, name, number + index, isHeldAside, part.Form, part.Times, part.Rows)
                        {
                            PartOf = parts.Count > 1 ? number : null,
                        }
                )
            );
        }

        var corrected = replaced.Select(static earlier => earlier.Class).Where(earlier => earlier != answer.Class);
        var saved = await SaveAsync(stored.TakingBack(corrected, answer.ReceivedAt), answers, cancellationToken);
        return saved.Where(kept => kept.Class == answer.Class && kept.Number >= number).Sum(static kept => kept.Times.Length);

        bool IsMeant(long time) => time >= from && time <= to;
    }

    /// <summary>Returns a device's windows, except those in the period of an answer with another class.</summary>
    public async Task<IReadOnlyList<HistoryRow>> FreeForAsync(
        string name,
        string level,
        IEnumerable<HistoryRow> rows,
        CancellationToken cancellationToken
    )
    {
        var taken = (await LoadAsync(cancellationToken))
            .Answers.Where(answer =>
                answer.Device == level && answer.Times.Length > 0 && ComposedText.Of(answer.Class) != ComposedText.Of(name)
            )
            .Select(static answer => (From: answer.Times.Min(), To: answer.Times.Max()))
            .ToList();
        return [.. rows.Where(row => row.Time.ToUnixTimeMilliseconds() is var at && !taken.Exists(one => at >= one.From && at <= one.To))];
    }

    /// <summary>Replaces all answers durably, and returns what is kept of them.</summary>
    public async Task<List<StoredAnswer>> SaveAsync(StoredAnswers stored, List<StoredAnswer> answers, CancellationToken cancellationToken)
    {
        var known = stored
            .Forms.Concat(new[] { form, Watched }.Select(static own => KeyValuePair.Create(own.Key(), own)))
            .DistinctBy(static entry => entry.Key)
            .ToDictionary(StringComparer.Ordinal);
        List<string> removals = [];
        answers = new AnswerBounds(dataset, known, removals.Add).Apply(answers, [form.Key(), Watched.Key()]);
        var forms = known.Where(entry => answers.Exists(answer => answer.Form == entry.Key)).ToDictionary(StringComparer.Ordinal);
        var json = JsonSerializer.SerializeToUtf8Bytes(stored.With(forms, answers), StoredAnswerJson.Default.StoredAnswers);
        await state.CommitAsync([new(Collection, dataset, json, IsManifest: true)], cancellationToken);
        removals.ForEach(Warn);
        return answers;
    }

    // Stored rows may be all that is left of their time. Those of other settings keep their form, and return with these settings.
    private IEnumerable<(string Form, long[] Times, byte[] Rows)> PartsOf(
        IEnumerable<HistoryRow> windows,
        IEnumerable<StoredAnswer> earlier,
        StoredAnswers all
    )
    {
        var key = form.Key();
        var watchedKey = Watched.Key();
        var stored = earlier
            .SelectMany(static answer => answer.Times.Select((time, row) => (answer.Form, Time: time, Values: answer.Row(row).ToArray())))
            .ToList();

        // Features can be computed from samples, so they never replace them.
        var sampled = stored.Where(row => all.Forms[row.Form].Samples > 0).Select(static row => row.Time).ToHashSet();
        var fresh = (
            from row in windows
            let time = row.Time.ToUnixTimeMilliseconds()
            let samples = form.Samples > 0 ? row.Samples?[..form.Length] : null
            where samples is not null || !sampled.Contains(time)
            select (Form: samples is null ? watchedKey : key, Time: time, Values: samples ?? row.Values)
        ).ToList();
        var times = fresh.Select(static row => row.Time).ToHashSet();
        return from row in fresh.Concat(stored.Where(row => !times.Contains(row.Time)))
            orderby row.Time
            group row by row.Form into part
            select (
                part.Key,
                part.Select(static row => row.Time).ToArray(),
                MemoryMarshal.AsBytes(part.SelectMany(static row => row.Values).ToArray().AsSpan()).ToArray()
            );
    }

    private async Task<IReadOnlyList<LabelledRow>> ReadAsync(bool isHeldAside, CancellationToken cancellationToken)
    {
        var stored = await LoadAsync(cancellationToken);
        var rows = new List<LabelledRow>();
        foreach (var answer in stored.Answers.Where(answer => answer.IsHeldAside == isHeldAside))
        {
            rows.AddRange(
                from row in answer.Times.Index()
                let values = form.Read(answer.Row(row.Index), stored.Forms[answer.Form])
                where values is not null
                select new LabelledRow(values, answer.Class) { Time = row.Item }
            );
        }

        return rows;
    }

    private IReadOnlyList<float[]> RowsOf(StoredAnswer answer, StoredAnswers stored) =>
        [
            .. Enumerable
                .Range(0, answer.Times.Length)
                .Select(row => form.Read(answer.Row(row), stored.Forms[answer.Form]))
                .OfType<float[]>(),
        ];

    /// <summary>Reads all answers. Damaged ones are left out, because they must not stop a monitor.</summary>
    public async Task<StoredAnswers> LoadAsync(CancellationToken cancellationToken) =>
        StoredAnswerJson.Default.StoredAnswers.TryRead(await state.ReadAsync(Collection, dataset, cancellationToken)) is { } stored
            ? stored with
            {
                Answers =
                [
                    .. stored.Answers.Where(answer =>
                        stored.Forms.TryGetValue(answer.Form, out var known)
                        && answer.Rows.Length == answer.Times.Length * known.Length * sizeof(float)
                    ),
                ],
            }
            : new([], []);
}

/// <summary>A row that people have labelled.</summary>
/// <param name="Values">Its features; NaN if a value is missing.</param>
/// <param name="Class">The class by name.</param>
internal sealed record LabelledRow(float[] Values, string Class)
{
    /// <summary>When its message came, in milliseconds since 1970. The rows of a clip share it.</summary>
    public long Time { get; init; }
}
