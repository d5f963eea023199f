using System.Text.Json;

namespace FlameEdge.Telemetry.Finding.Describing;

/// <summary>Reads the metadata of OPC UA PubSub and of Siemens Industrial Edge.</summary>
internal static class PlantMetadata
{
    /// <summary>The fields of a message of the type <c>ua-metadata</c>, under both names that their writer can have.</summary>
    public static IEnumerable<FieldDescription> OfOpcUa(JsonElement? message)
    {
        var (id, name) = (message.Text("DataSetWriterId"), message.Text("DataSetWriterName"));
        var metadata = message.Member("MetaData");
        return from device in new[] { name, $"{message.Text("PublisherId")}/{id}" }.OfType<string>()
            from field in metadata.Member("Fields").Items()
            let key = field.Text("Name")
            where key is not null
            select new FieldDescription(FieldDescription.SubjectOf(device), $"Payload.{key}")
            {
                Name = TextOf(field, "DisplayName"),
                Unit = UnitOf(field),
                Device = device == name ? null : name ?? metadata.Text("Name"),
            };
    }

    /// <summary>The tags of all connections in the metadata of a Siemens connector.</summary>
    public static IEnumerable<FieldDescription> OfSiemens(JsonElement? message) =>
        from connection in message.Member("connections").Items()
        from point in connection.Member("dataPoints").Items()
        let topic = point.Text("topic")
        from tag in point.Member("dataPointDefinitions").Items()
        let id = tag.Text("id")
        where topic is not null && id is not null
        select new FieldDescription(topic, $"vals.{JsonItem.LevelOf(("id", id))}")
        {
            Name = tag.Text("name"),
            Unit = tag.Text("unit"),
            Device = connection.Text("name"),
            Role = tag.Text("dataType") == "Bool" ? FieldRole.State : FieldRole.Unknown,
        };

    // Version 1.04 wraps a variant's value in Body, and 1.05 in Value.
    private static string? UnitOf(JsonElement? field) =>
        field
            .Member("Properties")
            .Items()
            .Where(static property =>
                (property.Member("Key").Text("Name") ?? property.Text("Key"))?.EndsWith("EngineeringUnits", StringComparison.Ordinal)
                == true
            )
            .Select(static property => property.Member("Value").Member("Body", "Value"))
            .Select(static unit => TextOf(unit.Member("Body", "UaBody") ?? unit, "DisplayName"))
            .FirstOrDefault();

    private static string? TextOf(JsonElement? holder, string key) => holder.Member(key).Text("Text") ?? holder.Text(key);
}
