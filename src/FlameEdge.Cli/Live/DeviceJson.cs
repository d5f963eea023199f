using System.Buffers;
using System.Text;
using System.Text.Json;
using FlameEdge.Client.Devices;

namespace FlameEdge.Cli.Live;

/// <summary>
/// Formats a device as one line of JSON. <c>state</c>, <c>alarm</c> and <c>question</c> are its unchanged messages, including keys that
/// this version does not know.
/// </summary>
internal static class DeviceJson
{
    /// <summary>The line, in ASCII.</summary>
    public static string Line(DeviceReading device)
    {
        var buffer = new ArrayBufferWriter<byte>();
        using (var json = new Utf8JsonWriter(buffer))
        {
            json.WriteStartObject();
            json.WriteString("agent", device.Id.Agent.Value);
            json.WriteString("dataset", device.Id.Dataset);
            json.WriteString("device", device.Id.Device);
            json.WriteString("condition", DeviceText.Word(device.Condition));
            Write(json, "state", device.State?.Json);
            Write(json, "alarm", device.Alarm?.Json);
            Write(json, "question", device.Question?.Json);
            if (device.Refusal is { } refusal)
            {
                Write(json, "refusal", refusal.Json);
            }

            json.WriteEndObject();
        }

        return Encoding.UTF8.GetString(buffer.WrittenSpan);
    }

    private static void Write(Utf8JsonWriter json, string name, JsonElement? message)
    {
        json.WritePropertyName(name);
        if (message is { } value)
        {
            value.WriteTo(json);
        }
        else
        {
            json.WriteNullValue();
        }
    }
}
