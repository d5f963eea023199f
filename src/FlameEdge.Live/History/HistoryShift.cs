namespace FlameEdge.Live.History;

/// <summary>Moves what this run has added to a dataset's history to its true time, after the clock was set.</summary>
internal static class HistoryShift
{
    /// <summary>Moves windows, states and changes, and puts back what they had replaced. No monitor may run meanwhile.</summary>
    /// <param name="values">The names of a window's values.</param>
    /// <param name="levels">The devices as topic levels.</param>
    public static async Task MoveAsync(
        HistoryBeforeRun history,
        string dataset,
        IReadOnlyList<string> values,
        IReadOnlyList<string> levels,
        ClockJump jump,
        CancellationToken cancellationToken
    )
    {
        // The removal of rows and their new places share a commit, unless that would be very large.
        var earlier = history.Documents;
        await using var state = new HeldCommits(history) { IsHolding = true };
        foreach (var level in levels)
        {
            var rows = await new LiveHistory(state, dataset, values).TakeBackAsync(level, jump, earlier, cancellationToken);
            await new LiveHistory(state, dataset, values).AddAsync(
                [.. rows.Select(row => (level, row with { Time = row.Time + jump.By }))],
                cancellationToken
            );

            var states = new StateHistory(state, dataset);
            var shown = await states.TakeBackAsync(level, jump, earlier, cancellationToken);
            await states.AddAsync(shown.Select(one => (level, one with { Time = one.Time + jump.By })), cancellationToken);

            var changes = new ChangeHistory(state, dataset);
            var changed = await changes.TakeBackAsync(level, jump, earlier, cancellationToken);
            await changes.AddAsync(
                [.. changed.Select(one => (level, one with { Time = one.Time + jump.By }))],
                DateTimeOffset.MaxValue,
                cancellationToken
            );
        }

        var hours = new HourHistory(state, dataset, values, new LiveHistory(state, dataset, values));
        await hours.ReopenAsync(jump.From + jump.By, jump.To + jump.By, levels.Count, cancellationToken);
        await state.FlushAsync(cancellationToken);
    }
}
