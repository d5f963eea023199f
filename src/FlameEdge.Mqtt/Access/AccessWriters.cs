namespace FlameEdge.Mqtt.Access;

/// <summary>The broker products for which rights can be written.</summary>
internal static class AccessWriters
{
    /// <summary>The writers of all products, by product name.</summary>
    public static IReadOnlyDictionary<string, IAccessWriter> All { get; } =
        new IAccessWriter[]
        {
            new EmbeddedAccess(),
            new EmqxAccess(),
            new HiveMqAccess(),
            new MosquittoAccess(),
            new DynamicSecurityAccess(),
            new NatsAccess(),
            new RabbitMqAccess(),
        }.ToDictionary(writer => writer.Product, StringComparer.Ordinal);
}
