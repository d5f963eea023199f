using FlameEdge.Cli.Searching;
using FlameEdge.Diagnostics;
using FlameEdge.Live;
using FlameEdge.Live.Fields;
using FlameEdge.Telemetry;
using FlameEdge.Topology;

namespace FlameEdge.Cli.Watching.Fields;

/// <summary>Lists the fields of a gateway, and leaves out or adds one. It serves one request.</summary>
internal sealed class FieldChoice
{
    private readonly GatewayFile _file;
    private readonly SearchFile _kept;
    private readonly CollectedSensors _sensors;
    private readonly Proposal _whole;
    private readonly UnreadFields _unread;

    public FieldChoice(GatewayFile file, SearchFile kept, CollectedSensors sensors)
    {
        _file = file;
        _kept = kept;
        _sensors = sensors;
        _whole = sensors.ProposeAll();
        _unread = new(sensors.Survey.Read().Topics, _whole);
    }

    public FieldList List(string agent)
    {
        var settings = _file.ReadJson();
        var present = DatasetItem.AllIn(settings);
        var taken = present.Concat(_kept.LeftOut.Select(static one => one.Source)).ToList();
        var unread = _kept.LeftOut.Concat(present.SelectMany(_unread.Of).Where(one => !taken.Exists(one.IsReadBy))).ToList();
        var all = present.Concat(unread.Select(static one => one.Source)).ToList();
        var datasets = all.DistinctBy(static one => one.Name, StringComparer.Ordinal)
            .OrderBy(static one => one.Name, StringComparer.Ordinal)
            .Select(one => RowOf(one, present.Contains(one) ? one.Fields : [], unread));
        var names = all.SelectMany(static one => one.Fields).ToHashSet(StringComparer.Ordinal);
        var topics = all.SelectMany(static one => one.Settings.Topics.Values).ToHashSet(StringComparer.Ordinal);
        var others = _whole.LeftOut.Where(one => !names.Contains(one.What) && !topics.Any(filter => TopicFilter.Covers(filter, one.What)));
        string[] cut = _unread.IsCut ? [$"Only {UnreadFields.MaxNames} further fields were tried for each dataset."] : [];
        return new(
            agent,
            [.. datasets],
            [.. others.Select(static one => new FieldRow(one.What, one.Why))],
            [
                .. _sensors.Survey.Read().Limits,
                .. cut,
                .. _whole.Doubts,
                .. _sensors.WatchedTwice(present.Select(static one => one.Settings)),
            ]
        );
    }

    /// <summary>Removes a field from the settings. The last field takes its dataset with it.</summary>
    /// <exception cref="TopologyException">The dataset lacks the field, or needs it.</exception>
    public void LeaveOut(string dataset, string name)
    {
        var before = Find(dataset) is { } found && found.Fields.Contains(name) ? found.Copy() : throw Outdated(dataset, name);
        Change(dataset, before.Fields.Count == 1 ? static item => item.Remove() : item => item.Remove(name));
        Forget(dataset, name);
        _kept.LeftOut.Add(new(name, before));
    }

    /// <summary>Adds a field to the settings.</summary>
    /// <exception cref="TopologyException">The dataset cannot read the field.</exception>
    public void Add(string dataset, string name)
    {
        var present = Find(dataset);
        var unread = _kept.LeftOut.Concat(present is null ? [] : _unread.Of(present));
        if (
            present?.Fields.Contains(name) == true
            || unread.FirstOrDefault(one => one.Name == name && one.Source.Name == dataset) is not { } chosen
        )
        {
            throw Outdated(dataset, name);
        }

        if (present is null)
        {
            Restore(chosen.Source.Copy(), name);
        }
        else
        {
            Change(dataset, item => item.Add(name, chosen.Source));
        }

        Forget(dataset, name);
    }

    /// <summary>Writes the name and the unit of a field into its monitor. An empty text removes one, and null keeps it.</summary>
    /// <exception cref="TopologyException">The dataset lacks the field or a monitor, or a text is not allowed.</exception>
    public void Describe(string dataset, string name, LiveField shown)
    {
        var item = Find(dataset) is { } found && found.Fields.Contains(name) ? found : throw Outdated(dataset, name);
        if (item.Monitor is null)
        {
            throw new TopologyException($"'{dataset}' has no monitor, which would show the name; add one to {_file.Path}");
        }

        Change(dataset, one => one.Describe(name, shown));
    }

    private static TopologyException Outdated(string dataset, string name) =>
        new($"the field '{name}' of '{dataset}' is not as the dashboard shows it; reload the page");

    // The order does not depend on what is watched, so that no button moves after a change.
    private static DatasetFields RowOf(DatasetItem dataset, List<string> watched, List<UnreadField> unread)
    {
        var rows = watched
            .Select(name => new FieldRow(name, null, dataset.ShownOf(name)))
            .Concat(unread.Where(one => one.Source.Name == dataset.Name).Select(static one => new FieldRow(one.Name, one.Why)))
            .DistinctBy(static row => row.Name, StringComparer.Ordinal)
            .OrderBy(static row => row.Name, StringComparer.OrdinalIgnoreCase);
        return new(dataset.Name, new TopicScope(dataset.Settings).Filters, [.. rows]);
    }

    private DatasetItem? Find(string dataset) => DatasetItem.AllIn(_file.ReadJson()).Find(one => one.Name == dataset);

    private void Forget(string dataset, string name) => _kept.LeftOut.RemoveAll(one => one.Name == name && one.Source.Name == dataset);

    private void Change(string dataset, Action<DatasetItem> change) =>
        _file.Try(() => _file.Change(settings => DatasetItem.AllIn(settings).FindAll(one => one.Name == dataset).ForEach(change)));

    private void Restore(DatasetItem dataset, string name)
    {
        dataset.Fields.FindAll(other => other != name).ForEach(dataset.Remove);
        WatchFilters.Limit(dataset, _kept.Filters);
        _file.Try(() =>
            _file.Add(
                dataset.Monitor is { } monitor
                    ? [("telemetry", dataset.Telemetry), ("monitors", monitor)]
                    : [("telemetry", dataset.Telemetry)]
            )
        );
    }
}
