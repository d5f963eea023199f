using System.Text.Json.Nodes;
using FlameEdge.Channels;
using FlameEdge.Models.Telemetry;
using FlameEdge.Telemetry.Finding.Products;

namespace FlameEdge.Telemetry.Finding.Describing;

/// <summary>All that is declared about one device of a dataset.</summary>
/// <param name="name">The device's own name.</param>
internal sealed class DescribedDevice(string name)
{
    public string Name => name;

    /// <summary>Its key in a monitor's <c>devices</c>.</summary>
    public string Key => name.Length == 0 ? LiveTopic.All : name;

    /// <summary>The name to show; null for none.</summary>
    public string? Shown { get; private set; }

    /// <summary>Its place; null for none.</summary>
    public string? Place { get; private set; }

    /// <summary>The report that it is offline; null for none.</summary>
    public OfflineReport? Offline { get; private set; }

    /// <summary>Its fields and states. One that its sender does not describe has no subject.</summary>
    public OrderedDictionary<string, FieldDescription> Fields { get; } = new(StringComparer.Ordinal);

    /// <summary>The rules that its sender declares, or that follow from declared names such as <c>MotorFault</c>.</summary>
    public Dictionary<string, JsonNode?> Rules { get; } = new(StringComparer.Ordinal);

    /// <summary>The states that its sender declares without faults, or with faults that cannot be read.</summary>
    public HashSet<string> Exempt { get; } = new(StringComparer.Ordinal);

    /// <summary>Adds a field with what its sender, its profile and its messages say.</summary>
    public void Add(string field, FieldDescription? declared, FieldDescription? ofProfile, FieldTrace? trace)
    {
        var guessed = new FieldDescription(string.Empty, field) { Unit = trace?.Unit ?? KnownUnits.AtEndOf(field) };
        Fields.TryAdd(
            field,
            new[] { declared, ofProfile }.OfType<FieldDescription>().Append(guessed).Aggregate(static (one, other) => one.Or(other))
        );
        if (declared?.Rule is { Listed: [_, ..] } faults)
        {
            Rules[field] = faults.ToJson();
        }
        else if (declared?.Rule is not null)
        {
            Exempt.Add(field);
        }
        else if (trace is not null && trace.Meaning != trace.Name)
        {
            Rules[field] = StateNames.RuleOf(trace);
        }
    }

    /// <summary>Adds a topic of its readings.</summary>
    /// <param name="declared">The descriptions of the topic's values.</param>
    /// <param name="all">The descriptions of all topics.</param>
    public void NoteTopic(
        string topic,
        SensorSource? source,
        TelemetrySettings settings,
        IEnumerable<FieldDescription> declared,
        Descriptions all
    )
    {
        // On a topic of several devices, a description cannot tell which one it means.
        foreach (var one in declared.Where(one => settings.DeviceFields.Count == 0 || one.Subject != topic))
        {
            Shown ??= one.Device;
            Place ??= one.Place;
            Offline ??= one.Offline;
        }

        var levels = topic.Split('/');
        var ownName = settings.DeviceFields.Count == 0 ? string.Empty : string.Join('/', name.Split('/').Skip(settings.DeviceLevels.Count));
        Place ??= source?.Places.GetValueOrDefault(ownName) ?? PlaceIn(levels, source?.Product, settings);
        if (source?.Product is { Rule.Offline: { } report } product)
        {
            // An older dataset may name its devices by other levels than their product does.
            var own =
                settings.DeviceFields.Count == 0 && product.DeviceLevels is [_, ..] named
                    ? string.Join('/', named.Select(level => levels[level]))
                    : name;
            var reported = ProductTopic.Filled(report.Topic, levels);
            Shown ??= settings.DeviceFields.Count == 0 ? Descriptions.Find(all.Of(reported), string.Empty)?.Device : null;
            Offline ??= new()
            {
                Topic = reported,
                Field = report.Field?.Replace(TopicPattern.Device, own, StringComparison.Ordinal),
                Is = Array.ConvertAll(report.Is, value => value.Replace(TopicPattern.Device, own, StringComparison.Ordinal)),
            };
        }
    }

    private static string? PlaceIn(string[] levels, ProductTopic? product, TelemetrySettings settings)
    {
        var end = settings.DeviceLevels.Count > 0 && settings.DeviceFields.Count == 0 ? settings.DeviceLevels.Max() : levels.Length;
        var places = product?.PlaceLevels.ToList() is [_, ..] named
            ? named.Select(level => levels[level])
            : levels.Take(end).Where(TopicWords.IsPlace);
        return CaptionText.NameOf(string.Join('/', places));
    }
}
