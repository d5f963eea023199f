using FlameEdge.Parameters.Codecs;
using FlameEdge.Topology;

namespace FlameEdge.Tasklets;

/// <summary>Registers your own formats for sending models and updates.</summary>
public static class ValueFormatKinds
{
    /// <summary>Smallest <see cref="ValueFormat.Id"/> of a format of your own.</summary>
    public const byte SmallestId = 128;

    /// <summary>Gives a format a name in job files: <c>codec: my-format</c> on a channel. All workers of the channel need it.</summary>
    /// <param name="owner">The catalog of roles, or a catalog of kinds.</param>
    /// <param name="create">Creates the format. Its <see cref="ValueFormat.Name"/> is the name in job files.</param>
    /// <exception cref="ArgumentException">The name is taken, or the id is below <see cref="SmallestId"/>.</exception>
    public static T AddValueFormat<T>(this T owner, Func<ValueFormat> create)
        where T : IKindOwner
    {
        var format = create();
        if (format.Id < SmallestId)
        {
            throw new ArgumentException(
                $"the id {format.Id} of the value format '{format.Name}' must be from {SmallestId} to {byte.MaxValue}: smaller ones are built in",
                nameof(create)
            );
        }

        owner.Kinds.Add(BuiltInKinds.Codec, format.Name, create);
        return owner;
    }
}
