namespace FlameEdge.Mqtt.Access;

/// <summary>Writes rights in the form of a broker product.</summary>
public interface IAccessWriter
{
    /// <summary>The product's name, as <c>--broker-type</c> takes it.</summary>
    string Product { get; }

    /// <summary>What to do with the text, in one line.</summary>
    string Advice { get; }

    /// <summary>Returns the rights in the product's format, ending with a line break.</summary>
    string Write(AccessList list);
}
