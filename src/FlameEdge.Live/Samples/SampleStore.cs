using System.Runtime.InteropServices;
using System.Text.Json;
using FlameEdge.Files;
using FlameEdge.Live.History;
using FlameEdge.State;
using FlameEdge.Telemetry;

namespace FlameEdge.Live.Samples;

/// <summary>Stores raw windows of a dataset for seven days, within 8 MB. The oldest are removed first. Not thread-safe.</summary>
internal sealed class SampleStore(IStateStore state, string dataset)
{
    /// <summary>The collection of the parts. Their list is stored with the forms of the history.</summary>
    public const string Collection = "live_samples";

    /// <summary>The size of all parts of a dataset together.</summary>
    public const int MaxBytes = 8 << 20;

    // The list is written with each part, so it must stay short.
    private const int MaxParts = 512;
    private SampleEntry[]? _entries;

    private string ListKey => $"{dataset}.samples";

    /// <summary>The stored parts, the oldest first.</summary>
    public async ValueTask<SampleEntry[]> ListAsync(CancellationToken cancellationToken) =>
        _entries ??= SampleJson.Default.SampleEntryArray.TryRead(await state.ReadAsync(HistoryForms.Collection, ListKey, cancellationToken))
            ?? [];

    /// <summary>Stores windows durably, and returns the number of bytes.</summary>
    /// <param name="form">The form of the windows' samples.</param>
    /// <param name="before">Usual windows from before the period, the oldest first.</param>
    /// <param name="shown">Windows of the period, the oldest first. One of both lists must have a window.</param>
    public async Task<int> AddAsync(
        OpenPeriod period,
        RowForm form,
        IReadOnlyList<HistoryRow> before,
        IReadOnlyList<HistoryRow> shown,
        CancellationToken cancellationToken
    )
    {
        HistoryRow[] rows = [.. before, .. shown];
        var samples = new byte[rows.Length * form.Length * sizeof(float)];
        foreach (var (index, row) in rows.Index())
        {
            MemoryMarshal.AsBytes(row.Samples.AsSpan(0, form.Length)).CopyTo(samples.AsSpan(index * form.Length * sizeof(float)));
        }

        var times = Array.ConvertAll(rows, static row => row.Time.ToUnixTimeMilliseconds());
        var json = JsonSerializer.SerializeToUtf8Bytes(
            new(period.Level, form, times, before.Count, samples),
            SampleJson.Default.SamplePart
        );
        var entries = await ListAsync(cancellationToken);
        var kept = entries.TakeLast(MaxParts - 1).ToList();
        while (kept.Count > 0 && kept.Sum(static entry => entry.Bytes) + json.Length > MaxBytes)
        {
            kept.RemoveAt(0);
        }

        // Numbers are used again, so that a part whose deletion was lost on a bad disk is overwritten.
        var number = Enumerable.Range(0, MaxParts).Except(kept.Select(static entry => entry.Number)).First();
        kept.Add(new(number, period.Level, period.Id, times[0], times[^1], shown.Count, json.Length));
        await ReplaceAsync(entries, [.. kept], [new(Collection, KeyOf(number), json)], cancellationToken);
        return json.Length;
    }

    /// <summary>The stored windows of a device in a period. Those that do not fit the present settings are left out.</summary>
    /// <param name="watched">The form of the windows' values.</param>
    /// <param name="raw">The form of their samples; null if the dataset keeps none any more.</param>
    public async Task<List<HistoryRow>> ReadAsync(
        string level,
        DateTimeOffset from,
        DateTimeOffset to,
        RowForm watched,
        RowForm? raw,
        CancellationToken cancellationToken
    )
    {
        var first = from.ToUnixTimeMilliseconds();
        var last = to.ToUnixTimeMilliseconds();
        List<HistoryRow> found = [];
        foreach (var entry in (await ListAsync(cancellationToken)).Where(one => one.Level == level && one.From <= last && one.To >= first))
        {
            var part = SampleJson.Default.SamplePart.TryRead(await state.ReadAsync(Collection, KeyOf(entry.Number), cancellationToken));
            if (part?.Level != level || part.Rows.Length != (long)part.Times.Length * part.Form.Length * sizeof(float))
            {
                continue;
            }

            foreach (var (index, time) in part.Times.Index().Where(one => one.Item >= first && one.Item <= last))
            {
                var row = MemoryMarshal.Cast<byte, float>(part.Rows.AsSpan()).Slice(index * part.Form.Length, part.Form.Length);
                if (watched.Read(row, part.Form) is { } values)
                {
                    found.Add(
                        new(DateTimeOffset.FromUnixTimeMilliseconds(time), values, index >= part.Usual)
                        {
                            Samples = raw?.Read(row, part.Form),
                        }
                    );
                }
            }
        }

        return found;
    }

    /// <summary>Removes the parts that are older than the history.</summary>
    public Task ExpireAsync(DateTimeOffset now, CancellationToken cancellationToken) =>
        RemoveAsync(entry => entry.To < (now - LiveHistory.Remembered).ToUnixTimeMilliseconds(), cancellationToken);

    /// <summary>Removes some parts.</summary>
    public async Task RemoveAsync(Func<SampleEntry, bool> isMeant, CancellationToken cancellationToken)
    {
        var entries = await ListAsync(cancellationToken);
        if (entries.Any(isMeant))
        {
            await ReplaceAsync(entries, [.. entries.Where(entry => !isMeant(entry))], [], cancellationToken);
        }
    }

    private async Task ReplaceAsync(SampleEntry[] former, SampleEntry[] entries, StateChange[] added, CancellationToken cancellationToken)
    {
        var gone = former.Select(static entry => entry.Number).Except(entries.Select(static entry => entry.Number));
        var list = JsonSerializer.SerializeToUtf8Bytes(entries, SampleJson.Default.SampleEntryArray);
        await state.CommitAsync(
            [
                .. gone.Select(number => new StateChange(Collection, KeyOf(number), null)),
                .. added,
                new(HistoryForms.Collection, ListKey, list),
            ],
            cancellationToken
        );
        _entries = entries;
    }

    private string KeyOf(int number) => $"{dataset}.{number}";
}
