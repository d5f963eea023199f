using FlameEdge.Topology;

namespace FlameEdge.JobFile.Reading;

/// <summary>Reads the entries under <c>datasets</c>: each makes one dataset, one per device, or one per part of a partition.</summary>
internal sealed class DatasetReader(
    Naming naming,
    string folder,
    ulong seed,
    PredictionKind? predicts,
    KindCatalog kinds,
    SpecProblems problems
)
{
    private readonly Dictionary<string, StandardizedEntry> _pools = new(StringComparer.Ordinal);
    private readonly DatasetTable _table = new(problems);

    /// <summary>True in a job of kind <c>own</c>; null outside a job.</summary>
    public bool? HasLoop { get; init; }

    public DatasetTable Read(SpecSequence? list)
    {
        var entries = new List<(SpecScalar Name, Fields? Fields)>();
        foreach (var item in list?.Items ?? [])
        {
            if (Entry(item) is { } entry)
            {
                entries.Add(entry);
                _pools[entry.Name.Text] = new(entry.Fields?["standardize"], entry.Fields is null ? [] : Sources(entry.Name, entry.Fields));
            }
        }

        // A second pass, because an entry may be standardized like a later one.
        foreach (var (name, fields) in entries)
        {
            var made = Make(name, fields);
            _table.Add(name, predicts is { } kind and not PredictionKind.Class ? [.. DatasetSpec.For(made, kind)] : made);
        }

        return _table;
    }

    private (SpecScalar Name, Fields? Fields)? Entry(SpecNode item)
    {
        switch (item)
        {
            case SpecScalar { IsNull: false } name:
                return (name, null);
            case SpecMapping mapping:
                var fields = new Fields(mapping, "dataset", JobKeys.Dataset, problems);
                return fields.Required("name", "name the dataset") is { } given ? (given, fields) : null;
            default:
                problems.Add(item, $"an item of datasets is {item.Kind}, but must be a name or a mapping with a name");
                return null;
        }
    }

    private IReadOnlyList<DatasetSpec> Make(SpecScalar name, Fields? fields)
    {
        if (fields is null)
        {
            return [new() { Id = Id(name, name.Text) }];
        }

        var sources = _pools[name.Text].Sources;
        var source = sources is [var first, ..] ? first : null;
        if (fields.Scalar("onBoard") is { } pattern)
        {
            return OnBoard(name, pattern, fields);
        }

        var isMerged = fields.Flag("merge");
        var devices = isMerged ? [] : Devices(fields);
        var standardize = new StandardizeReader(fields, _pools, sources).Read();
        var holdOut = ShareReader.Read(fields, "holdOut");
        var drafts = new List<(string Original, DatasetSpec Dataset)>();
        if (devices.Count > 0)
        {
            if (fields["partition"] is { } partition)
            {
                problems.Add(
                    partition,
                    $"dataset '{name.Text}': partition cuts one source, but devices make several; remove one of them, or write merge: true"
                );
            }

            for (var at = 0; at < devices.Count; at++)
            {
                var device = naming.Loose(devices[at].Key, "device").Value;
                var own = at < sources.Count ? sources[at] : null;
                drafts.Add(
                    (
                        devices[at].Key.Text,
                        new()
                        {
                            Id = new(device),
                            Agent = new(device),
                            Source = own,
                        }
                    )
                );
            }
        }
        else if (fields.Mapping("partition") is { } cut)
        {
            drafts.AddRange(
                new PartitionReader(cut, seed, problems)
                    .Read()
                    .Select(part =>
                        (
                            part.Suffix,
                            new DatasetSpec
                            {
                                Id = Id(name, $"{name.Text}-{part.Suffix}"),
                                Source = source,
                                Part = part.Part,
                            }
                        )
                    )
            );
        }
        else
        {
            drafts.Add((name.Text, new() { Id = Id(name, name.Text), Source = source }));
        }

        return new PerDataset(
            fields,
            naming,
            [.. drafts.Select(draft => (draft.Original, draft.Dataset with { Standardize = standardize, HoldOut = holdOut }))]
        ).Complete();
    }

    private IReadOnlyList<DatasetSpec> OnBoard(SpecScalar name, SpecScalar pattern, Fields fields)
    {
        if (
            fields.Node.Entries.FirstOrDefault(entry =>
                entry.Key.Text is not ("name" or "onBoard" or "labels" or "holdOut" or "standardize" or "description")
                && !SpecMapping.IsComment(entry.Key.Text)
            ) is
            { Key: { } other }
        )
        {
            problems.Add(
                other,
                $"dataset '{name.Text}': {other.Text} and onBoard exclude each other; write it under 'datasets' in the agents' configuration"
            );
        }

        if (!NamePattern.IsOne(pattern.Text))
        {
            fields.Wrong(pattern, "onBoard", "a dataset's name with * for any part of it, such as line-*");
        }

        return new PerDataset(
            fields,
            naming,
            [
                (
                    name.Text,
                    new DatasetSpec
                    {
                        Id = Id(name, name.Text),
                        OnBoard = pattern.Text,
                        Standardize = new StandardizeReader(fields, _pools, []).Read(),
                        HoldOut = ShareReader.Read(fields, "holdOut"),
                    }
                ),
            ]
        ).Complete();
    }

    private SourceSpec[] Sources(SpecScalar name, Fields fields)
    {
        var isOwn = OwnDatasets.Has(fields, HasLoop, kinds);
        var source = isOwn ? OwnDatasets.Read(fields, folder) : new SourceReader(fields, folder, predicts, kinds).Read();
        var devices = Devices(fields);
        if (source is null || devices.Count == 0)
        {
            return source is null ? [] : [source];
        }

        if (
            source.Format != "vibration"
            && !(isOwn && source.Paths.Count == 0)
            && !source
                .Paths.Concat([source.LabelsPath ?? ""])
                .Any(path => path.Contains(SourceReader.DevicePlace, StringComparison.Ordinal))
        )
        {
            problems.Add(
                fields["path"] ?? fields["paths"] ?? name,
                $"dataset '{name.Text}': {SourceReader.DevicePlace} is missing in its path; write it where the device's name belongs"
            );
        }

        var perDevice = devices.Select((device, index) => SourceReader.OfDevice(source, device.Value.Text, index)).ToArray();
        if (!fields.Flag("merge"))
        {
            return perDevice;
        }

        return source.Format == "vibration"
            ? [source]
            : [source with { Paths = [.. perDevice.SelectMany(one => one.Paths)], FilesPerDevice = source.Paths.Count }];
    }

    // Returns each device's name, and the text that replaces the placeholder in the path. If the devices are a list, both are the same.
    private static IReadOnlyList<(SpecScalar Key, SpecScalar Value)> Devices(Fields fields) =>
        fields["devices"] is SpecMapping named
            ? [.. TopologyReader.Texts(fields, "devices", named)]
            : [.. fields.Scalars("devices").Select(device => (device, device))];

    private DatasetId Id(SpecScalar at, string id)
    {
        naming.Exact(new(at.Position, id), "dataset");
        return new(id);
    }
}
