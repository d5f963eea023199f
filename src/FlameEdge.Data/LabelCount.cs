using FlameEdge.Diagnostics;
using FlameEdge.Topology;

namespace FlameEdge.Data;

/// <summary>Determines the number of classes for labels that are numbers.</summary>
internal static class LabelCount
{
    /// <summary>The class limit. A column with more values is not a label.</summary>
    public const int Max = 1 << 16;

    /// <summary>The class count of integer labels whose largest is <paramref name="largest"/>.</summary>
    /// <exception cref="Diagnostics.DatasetException">The class count is out of range.</exception>
    public static int Of(SourceSpec source, string name, double largest)
    {
        if (source.Classes is < 1 or > Max || largest >= Max)
        {
            throw SourceFile.Fault(
                name,
                $"{(source.Classes is { } stated ? (DataText)$"{stated} classes are" : $"class {largest} is")} not possible; "
                    + $"there can be 1 to {Max} classes, counted from 0"
            );
        }

        return source.Classes ?? Math.Max(1, (int)largest + 1);
    }
}
