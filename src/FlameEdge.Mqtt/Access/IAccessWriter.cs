namespace FlameEdge.Mqtt.Access;

/// <summary>Writes rights in the form of a broker product.</summary>
internal interface IAccessWriter
{
    /// <summary>The product's name, as <c>--broker-type</c> takes it.</summary>
    string Product { get; }

    /// <summary>One line that explains how to install the written rights at the broker.</summary>
    string Advice { get; }

    /// <summary>Returns the rights in the product's format, ending with a line break.</summary>
    string Write(AccessList list);
}
