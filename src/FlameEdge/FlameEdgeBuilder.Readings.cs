using FlameEdge.Feeding;
using FlameEdge.Models.Telemetry;
using Microsoft.Extensions.DependencyInjection;

namespace FlameEdge;

/// <content>Gives an agent of a host the readings that its code writes.</content>
public sealed partial class FlameEdgeBuilder
{
    /// <summary>
    /// Adds a telemetry dataset to the host's first agent, and the singleton <see cref="FlameEdgeReadings"/>, with which your code writes
    /// its readings. <see cref="AddMonitor"/> watches the dataset, also without a broker. Jobs can learn from it if it has labels.
    /// </summary>
    /// <param name="dataset">The dataset's name: 1 to 36 characters of a-z, 0-9 and dashes.</param>
    /// <param name="configure">
    /// Sets fields, states, window, features, classes and label. Without fields and states, the first reading gives them. Without a window,
    /// each reading is one. The settings for topics and formats are refused.
    /// </param>
    /// <exception cref="ArgumentException">The name is taken or not valid, or a setting is one for MQTT.</exception>
    public FlameEdgeBuilder AddReadings(string dataset, Action<TelemetrySettings>? configure = null)
    {
        ArgumentNullException.ThrowIfNull(dataset);
        var declared = new ReadingDataset(dataset, configure);
        if (_parts.IsTooLate())
        {
            return this;
        }

        if (_parts.Readings is not { } feed)
        {
            feed = new(_parts);
            _parts.Readings = feed;
            _parts.Checked.Add(feed);
            Services.AddSingleton(services => new FlameEdgeReadings(feed, services.GetService<TimeProvider>() ?? TimeProvider.System));
        }

        feed.Add(declared);
        return this;
    }
}
