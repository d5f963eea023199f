using FlameEdge.Collaborative.Roles;

namespace FlameEdge.View.Jobs;

/// <summary>Tracks the requests for help in a Canoe job, each with its site, helper, packet and outcome.</summary>
internal sealed class HelpBook
{
    /// <summary>The maximum number of requests that are kept.</summary>
    public const int MaxRequests = 100;

    private readonly List<(HelpRow Row, long Version)> _rows = [];

    /// <summary>Requests that are new or have changed after a version, the oldest first.</summary>
    public IReadOnlyList<HelpRow> Since(long version) => [.. _rows.Where(item => item.Version > version).Select(static item => item.Row)];

    /// <summary>Removes all requests, when the job starts a new run.</summary>
    public void Clear() => _rows.Clear();

    /// <summary>Records an event of a site.</summary>
    public void Take(CanoeEvent step, DateTimeOffset time, long version)
    {
        switch (step.Event)
        {
            case "request" when step is { WholeModel: true, Peer: not null }:
                // A live site asks for whole models repeatedly. Such a request gets a row only when a model arrives.
                break;
            case "sent" when step.Bytes == 0:
                break;
            case "request":
                Ask(step, time, version);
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

    // The helper's event may arrive before the event of the request.
    private void Ask(CanoeEvent step, DateTimeOffset time, long version)
    {
        var index = _rows.FindLastIndex(item => item.Row.Site == step.Site && item.Row.Request == step.Request);
        if (index >= 0)
        {
            Change(index, _rows[index].Row with { Classes = step.Classes ?? [] }, version);
        }
        else if (step.Reason != "MoreRows")
        {
            // A request for a better specialist may stay open for ever. It gets a row when it is answered.
            Add(
                new()
                {
                    Id = version,
                    Time = time,
                    Site = step.Site,
                    Request = step.Request,
                    Classes = step.Classes ?? [],
                },
                version
            );
        }
    }

    // A site may ask several helpers with one request.
    private void Answer(string site, string helper, CanoeEvent step, DateTimeOffset time, long version)
    {
        var index = _rows.FindLastIndex(item =>
            item.Row.Site == site
            && item.Row.Request == step.Request
            && (item.Row.Helper is null || (item.Row.Helper == helper && item.Row.Content == step.Content))
        );
        var asked = _rows.FindLast(item => item.Row.Site == site && item.Row.Request == step.Request).Row;
        if (index < 0)
        {
            Add(
                new()
                {
                    Id = version,
                    Time = time,
                    Site = site,
                    Request = step.Request,
                    Classes = asked?.Classes ?? [],
                },
                version
            );
            index = _rows.Count - 1;
        }

        var row = _rows[index].Row;
        Change(index, row with { Helper = helper, Bytes = step.Bytes, Content = step.Content, Answered = row.Answered ?? time }, version);
    }

    private void Judge(CanoeEvent step, DateTimeOffset time, long version)
    {
        var index = _rows.FindLastIndex(item =>
            item.Row.Site == step.Site
            && item.Row.Helper == step.Peer
            && (step.WholeModel == true ? item.Row.Classes.Count == 0 : step.Content is null || item.Row.Content == step.Content)
        );
        if (index < 0)
        {
            Add(
                new()
                {
                    Id = version,
                    Time = time,
                    Site = step.Site,
                    Helper = step.Peer,
                    Classes = step.Classes ?? [],
                    Content = step.Content,
                },
                version
            );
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
        var index = _rows.FindLastIndex(item =>
            item.Row.Site == step.Site && item.Row is ({ IsUsed: null, Before: null } or { IsUsed: true, Before: not null, After: null })
        );
        if (index >= 0)
        {
            var row = _rows[index].Row;
            Change(index, row.IsUsed is null ? row with { Before = step.Accuracy } : row with { After = step.Accuracy }, version);
        }
    }

    private void Add(HelpRow row, long version)
    {
        _rows.Add((row, version));
        if (_rows.Count > MaxRequests)
        {
            _rows.RemoveAt(0);
        }
    }

    private void Change(int index, HelpRow row, long version) => _rows[index] = (row, version);
}
