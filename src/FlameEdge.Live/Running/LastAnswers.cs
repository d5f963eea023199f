using System.Text.Json;
using FlameEdge.Channels;
using FlameEdge.Files;
using FlameEdge.State;
using FlameEdge.Telemetry;
using FlameEdge.Telemetry.Collecting;

namespace FlameEdge.Live.Running;

/// <summary>Stores the last answer of each device, for <c>undo</c>.</summary>
internal sealed class LastAnswers(IStateStore state, string dataset)
{
    public const string Collection = "live_undo";

    /// <summary>The start and the end of each run of unusual rows, in turn.</summary>
    public static DateTimeOffset[] UnusualOf(IReadOnlyList<HistoryRow> rows)
    {
        List<DateTimeOffset> times = [];
        foreach (var (at, row) in rows.Index().Where(static row => row.Item.IsUnusual))
        {
            if (at == 0 || !rows[at - 1].IsUnusual)
            {
                // The history stores whole milliseconds.
                times.AddRange(row.Time.AddMilliseconds(-1), row.Time);
            }

            times[^1] = row.Time.AddMilliseconds(1);
        }

        return [.. times];
    }

    public ValueTask SaveAsync(LastAnswer answer, CancellationToken cancellationToken) =>
        state.CommitAsync(
            [new(Collection, KeyOf(answer.Level), JsonSerializer.SerializeToUtf8Bytes(answer, StoredAnswerJson.Default.LastAnswer))],
            cancellationToken
        );

    /// <summary>The last answer of a device. Under <c>all</c> it is the dataset's last one, which may be about several devices.</summary>
    public async Task<List<LastAnswer>> FindAsync(string level, CancellationToken cancellationToken)
    {
        List<LastAnswer> found =
        [
            .. from row in await state.ListAsync(Collection, cancellationToken)
            where level == LiveTopic.All ? row.Key.StartsWith(KeyOf(string.Empty), StringComparison.Ordinal) : row.Key == KeyOf(level)
            let answer = StoredAnswerJson.Default.LastAnswer.TryRead(row.Value)
            where answer is not null
            orderby answer.ReceivedAt
            select answer,
        ];
        return found.FindAll(answer => answer.ReceivedAt == found[^1].ReceivedAt);
    }

    /// <summary>Forgets a device.</summary>
    public ValueTask DropAsync(string level, CancellationToken cancellationToken) =>
        state.CommitAsync([new(Collection, KeyOf(level), null)], cancellationToken);

    private string KeyOf(string level) => $"{dataset}.{level}";
}
