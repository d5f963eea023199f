using System.Text.Json;
using System.Text.Json.Nodes;
using FlameEdge.Live.Devices;
using FlameEdge.Live.Devices.Captions;
using FlameEdge.Telemetry;
using FlameEdge.Topology;

namespace FlameEdge.Live.HomeAssistant;

/// <summary>The sensors for measured values that a model predicts.</summary>
internal static class NumberSensors
{
    /// <summary>
    /// Adds sensors for each measured and expected value. A model that predicts ahead also gets sensors for its forecasts.
    /// </summary>
    /// <param name="components">The device's entities.</param>
    /// <param name="id">The device's id in Home Assistant.</param>
    public static void Add(JsonObject components, string id, ModelOutputs outputs, DeviceCaptions captions)
    {
        foreach (var label in outputs.Numbers)
        {
            // Two long names may have the same level.
            var level = DeviceName.LevelsOf(label.Column).First(one => !components.ContainsKey($"{one}_value"));
            var (shown, unit) = (captions.NameOf(label.Column), label.Unit ?? captions.UnitOf(label.Column));
            Add("value", shown);
            Add("expected", $"{shown} expected");
            if (outputs.Ahead is { } ahead)
            {
                Add("forecast", $"{shown} in {Durations.Text(ahead)}");
            }

            void Add(string key, string name)
            {
                var entity = $"{level}_{key}";
                var sensor = new JsonObject
                {
                    ["p"] = "sensor",
                    ["uniq_id"] = $"{id}_{entity}",
                    ["name"] = name,
                    ["stat_cla"] = "measurement",
                };
                if (unit is not null)
                {
                    sensor["unit_of_meas"] = unit;
                }

                if (DeviceClassOf(unit) is { } deviceClass)
                {
                    sensor["dev_cla"] = deviceClass;
                }

                // Escaping keeps a name from ending the quoted text around it. Home Assistant shows None as unknown.
                sensor["val_tpl"] =
                    $$$"""{{ value_json.get('numbers', {}).get('{{{JsonEncodedText.Encode(label.Column)}}}', {}).get('{{{key}}}', 'None') }}""";
                components[entity] = sensor;
            }
        }
    }

    // Lists only unambiguous units whose device class allows the state class "measurement". Home Assistant rejects other pairs.
    private static string? DeviceClassOf(string? unit) =>
        unit switch
        {
            "°C" or "°F" => "temperature",
            "W" or "kW" => "power",
            "V" or "mV" => "voltage",
            "A" or "mA" => "current",
            "Hz" or "kHz" => "frequency",
            "Pa" or "hPa" or "kPa" or "bar" or "mbar" or "psi" => "pressure",
            "lx" => "illuminance",
            _ => null,
        };
}
