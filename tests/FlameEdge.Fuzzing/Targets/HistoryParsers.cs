using System.Runtime.InteropServices;
using FlameEdge.Fuzzing.Inputs;
using FlameEdge.Fuzzing.Running;
using FlameEdge.Live.History;
using FlameEdge.State;
using FlameEdge.Telemetry;

namespace FlameEdge.Fuzzing.Targets;

/// <summary>A device's history: what it makes of any values, and its documents behind the checksums of their store.</summary>
internal static class HistoryParsers
{
    private const string Dataset = "plant";
    private const string Level = "a";

    // A window, and the least, the mean and the greatest of its minute.
    private const int FloatsOfRow = 4 * 2;

    private static readonly string[] s_values = ["x", "y"];
    private static readonly DateTimeOffset s_start = new(2026, 3, 2, 0, 0, 0, TimeSpan.Zero);
    private static readonly DateTimeOffset s_end = s_start.AddDays(1).AddHours(1);

    private static byte[] Floats =>
        MemoryMarshal.AsBytes<float>([1, 20, 0, 19, 1, 20, 2, 25, 3, float.NaN, -1e9f, 0, 2, 0, 1e9f, 0]).ToArray();

    public static Parser[] All() =>
        [
            new("values of a history", "Live.History", () => [Floats], input => KeepAsync(input).GetAwaiter().GetResult()),
            Of("part of a history", LiveHistory.Collection, ReleasedPart()),
            Of("hourly figures", HourHistory.Collection),
            Of("changes of states", ChangeHistory.Collection) with
            {
                Editor = JsonEditor.Apply,
            },
        ];

    private static Parser Of(string name, string collection, params byte[][] released) =>
        new(
            name,
            "Live.History",
            () => [SeedAsync(collection).GetAwaiter().GetResult(), .. released],
            input => ReplaceAsync(collection, input).GetAwaiter().GetResult()
        );

    private static async Task<byte[]> SeedAsync(string collection) => (await FindAsync(await StoreAsync(Floats), collection)).Value;

    private static byte[] ReleasedPart()
    {
        var form = new HistoryForms(new MemoryStateStore(), Dataset, s_values).KeyOf(s_values);
        var rows = Convert.ToBase64String(new byte[26]);
        return Parts.Of($"{{'form':'{form}','number':{HistoryPart.NumberOf(s_start)},'rows':'{rows}','modes':['RUN',null]}}");
    }

    // Each window that was stored must come back with its own values.
    private static async Task KeepAsync(byte[] input)
    {
        var state = await StoreAsync(input);
        var kept = await new LiveHistory(state, Dataset, s_values).ReadAsync(Level, s_start, s_start.AddHours(1), default);
        Assert.Equal(RowsOf(input).Where(ValuePlaces.HasWindow).Select(static row => row.Values), kept.Select(static row => row.Values));
        await ReadAsync(state);
    }

    private static async Task ReplaceAsync(string collection, byte[] input)
    {
        var state = await StoreAsync(Floats);
        await state.CommitAsync([new(collection, (await FindAsync(state, collection)).Key, input)], default);
        await ReadAsync(state);
        await AddAsync(state, RowsOf(Floats));
        await ReadAsync(state);
    }

    private static async Task<(string Key, byte[] Value)> FindAsync(MemoryStateStore state, string collection) =>
        (await state.ListAsync(collection, default)).Select(static one => (one.Key, one.Value)).First();

    private static async Task<MemoryStateStore> StoreAsync(byte[] floats)
    {
        var state = new MemoryStateStore();
        await AddAsync(state, RowsOf(floats));
        return state;
    }

    private static async Task AddAsync(MemoryStateStore state, List<HistoryRow> rows)
    {
        var windows = new LiveHistory(state, Dataset, s_values);
        windows.NoteNew(Level);
        await windows.AddAsync([.. rows.Select(static row => (Level, row))], default);
        await new HourHistory(state, Dataset, s_values, windows).TurnAsync(s_end, 1, static () => [Level], static _ => [], default);
        await new ChangeHistory(state, Dataset).AddAsync([(Level, new(s_start, "door", "open"))], s_start, default);
    }

    private static async Task ReadAsync(MemoryStateStore state)
    {
        var windows = new LiveHistory(state, Dataset, s_values);
        var to = s_start.AddHours(1);
        await windows.ReadWholeAsync(Level, s_start, to, default);
        await new HourHistory(state, Dataset, s_values, windows).ReadAsync(Level, s_start, to, to, [], default);
        await new ChangeHistory(state, Dataset).ReadAsync(Level, s_start, to, default);
    }

    // The values of a sensor are finite or missing, and a minute's extremes enclose its window and its mean.
    private static List<HistoryRow> RowsOf(byte[] input) =>
        [
            .. from row in MemoryMarshal.Cast<byte, float>(input).ToArray().Chunk(FloatsOfRow).Take(HistoryPart.Minutes).Index()
            where row.Item.Length == FloatsOfRow
            let all = row.Item.Select(static value => float.IsFinite(value) ? value : float.NaN).Chunk(s_values.Length).ToList()
            let spread = RowSum.Of([.. all.Select(static values => new HistoryRow(s_start, values, IsUnusual: false))])
            select new HistoryRow(s_start.AddMinutes(row.Index), all[0], IsUnusual: false) { Spread = spread, Mode = $"{row.Index / 4}" },
        ];
}
