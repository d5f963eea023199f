using FlameEdge.Collaborative.Roles;

namespace FlameEdge.View.Jobs;

/// <summary>Puts together who asked whom in a Canoe job, what was sent, and what became of it.</summary>
internal sealed class HelpBook
{
    /// <summary>Most requests that are kept.</summary>
    public const int Most = 100;

    private readonly List<(HelpRow Row, long Version)> _rows = [];

    /// <summary>Requests that are new or have changed after a version, the oldest first.</summary>
    public IReadOnlyList<HelpRow> Since(long version) => [.. _rows.Where(item => item.Version > version).Select(static item => item.Row)];

    /// <summary>Takes a step of a site.</summary>
    public void Take(CanoeEvent step, DateTimeOffset time, long version)
    {
        switch (step.Event)
        {
            case "request" when step is { WholeModel: true, Peer: not null }:
                // A live site asks for whole models again and again. Such a request gets a row when it has brought one.
                break;
            case "sent" when step is { Bytes: 0, Peer: { } asker } && IsWish(asker, step.Request):
                CountInVain(asker, time, version);
                break;
            case "request":
                // A request for a better specialist may stay open for ever. It gets a row when it is answered.
                if (step.Reason != "MoreRows")
                {
                    Add(new() { Id = version, Time = time, Site = step.Site, Request = step.Request,
                        Helper = step.Peer, Classes = step.Classes ?? [] }, version);
                }

                break;
            case "ranking" when _rows.FindLastIndex(item => item.Row.Site == step.Peer && item.Row.Request == step.Request) is >= 0 and var index:
                Change(index, _rows[index].Row with { Helpers = step.Helpers?.Count ?? 0 }, version);
                break;
            case "sent" when step.Peer is { } site:
                Answer(site, step.Site, step, time, version);
                break;
            case "received" when step.Peer is { } helper:
                Answer(step.Site, helper, step, time, version);
                break;
            case "verdict":
                Judge(step, time, version);
                break;
            case "score" when step.Accuracy is not null:
                Score(step, version);
                break;
        }
    }

    // Other requests have a row with their classes.
    private bool IsWish(string site, uint? request) =>
        !_rows.Exists(item => item.Row.Site == site && item.Row.Request == request && item.Row.Classes.Count > 0);

    private void CountInVain(string site, DateTimeOffset time, long version)
    {
        var index = _rows.FindIndex(static item => item.Row.InVain is not null);
        if (index < 0)
        {
            Add(new() { Id = version, Time = time, Site = site, Bytes = 0, InVain = 1 }, version);
            return;
        }

        var row = _rows[index].Row;
        Change(index, row with { Time = time, Site = row.Site == site ? site : string.Empty, InVain = row.InVain + 1 }, version);
    }

    // A site may ask several helpers with one request.
    private void Answer(string site, string helper, CanoeEvent step, DateTimeOffset time, long version)
    {
        var index = _rows.FindLastIndex(item => item.Row.Site == site && item.Row.Request == step.Request && (item.Row.Helper is null || item.Row.Helper == helper));
        var asked = _rows.FindLast(item => item.Row.Site == site && item.Row.Request == step.Request).Row;
        if (index < 0)
        {
            Add(new() { Id = version, Time = time, Site = site, Request = step.Request, Classes = asked?.Classes ?? [] }, version);
            index = _rows.Count - 1;
        }

        Change(index, _rows[index].Row with { Helper = helper, Bytes = step.Bytes, Content = step.Content }, version);
    }

    private void Judge(CanoeEvent step, DateTimeOffset time, long version)
    {
        var index = _rows.FindLastIndex(item => item.Row.Site == step.Site && item.Row.Helper == step.Peer && (step.Content is null || item.Row.Content == step.Content));
        if (index < 0)
        {
            Add(new() { Id = version, Time = time, Site = step.Site, Helper = step.Peer, Classes = step.Classes ?? [], Content = step.Content }, version);
            index = _rows.Count - 1;
        }

        // A request may name more classes than its packet has.
        var row = _rows[index].Row;
        var classes = row.IsUsed is null && step.Classes is { Count: > 0 } judged ? judged : [.. row.Classes.Union(step.Classes ?? [])];
        Change(index, row with { Classes = classes, IsUsed = step.Accepted, Reason = step.Reason, Gain = step.Gain }, version);
    }

    // A site reports one score when it asks, and one when it has used the help for a while.
    private void Score(CanoeEvent step, long version)
    {
        var index = _rows.FindLastIndex(item => item.Row.Site == step.Site && item.Row is ({ IsUsed: null, Before: null } or { IsUsed: true, Before: not null, After: null }));
        if (index >= 0)
        {
            var row = _rows[index].Row;
            Change(index, row.IsUsed is null ? row with { Before = step.Accuracy } : row with { After = step.Accuracy }, version);
        }
    }

    private void Add(HelpRow row, long version)
    {
        _rows.Add((row, version));
        if (_rows.Count > Most)
        {
            _rows.RemoveAt(0);
        }
    }

    private void Change(int index, HelpRow row, long version) => _rows[index] = (row, version);
}
