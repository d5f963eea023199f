using FlameEdge.Topology;

namespace FlameEdge;

/// <summary>What the columns of rows from your code mean. By default a model learns from numbers, yes/no values and enums.</summary>
public class RowsOptions
{
    /// <summary>The columns of numbers to learn from. If this is empty, the columns are found.</summary>
    public IList<string> Features { get; } = [];

    /// <summary>The columns of texts or enums to learn from. If this and <see cref="Features"/> are empty, they are found.</summary>
    public IList<string> Categories { get; } = [];

    /// <summary>Columns that are not learned from, such as an id. Use it only if the columns are found.</summary>
    public IList<string> Ignore { get; } = [];

    /// <summary>The names of the classes; empty to take them from the rows.</summary>
    public IList<string> Classes { get; } = [];

    /// <summary>
    /// Any other key that a job file has for the columns of a csv file, such as <c>["window.samples"] = "64"</c> or
    /// <c>["require"] = "[state]"</c>.
    /// </summary>
    public IDictionary<string, string> Settings { get; } = new Dictionary<string, string>(StringComparer.Ordinal);

    /// <summary>
    /// The reading fails if your code gives no row for this long, or at the latest after twice this time. The default is 10 minutes.
    /// </summary>
    /// <exception cref="ArgumentOutOfRangeException">The value is not above zero, or is above 30 days.</exception>
    public TimeSpan Timeout
    {
        get;
        set
        {
            ArgumentOutOfRangeException.ThrowIfLessThanOrEqual(value, TimeSpan.Zero);
            ArgumentOutOfRangeException.ThrowIfGreaterThan(value, TimeSpan.FromDays(30));
            field = value;
        }
    } = CodeRows.UsualTimeout;
}
