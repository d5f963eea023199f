using FlameEdge.Topology;

namespace FlameEdge.Live;

/// <summary>The devices that an agent reports. Programs need it on brokers that send no retained messages for wildcards.</summary>
internal sealed record LiveDeviceList
{
    /// <summary>The devices as topics name them, by dataset.</summary>
    public required IReadOnlyDictionary<string, IReadOnlyList<string>> Datasets { get; init; }

    /// <summary>Number of devices that did not fit the message. Missing if all are listed.</summary>
    public int? More { get; init; }

    /// <summary>Prefixes other than <c>homeassistant</c> under which the devices are announced. Missing for none.</summary>
    public IReadOnlyList<string>? Discovery { get; init; }

    /// <summary>The listed devices whose names can be part of a topic.</summary>
    internal IEnumerable<(string Dataset, string Level)> Devices() =>
        from dataset in Datasets
        from level in dataset.Value ?? []
        where level is not null && SafeName.IsSafe(dataset.Key) && SafeName.IsSafe(level)
        select (dataset.Key, level);
}
