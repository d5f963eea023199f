namespace FlameEdge.Topology;

/// <summary>Named rows that a program's code gives in place of a file.</summary>
/// <param name="name">The dataset's name, which messages give in place of a file's.</param>
/// <param name="read">Starts one reading of all rows.</param>
internal sealed class CodeRows(string name, Func<CancellationToken, IAsyncEnumerable<IReadOnlyDictionary<string, object?>>> read)
{
    /// <summary>A query of a large table may take minutes before its first row.</summary>
    public static TimeSpan UsualTimeout { get; } = TimeSpan.FromMinutes(10);

    public string Name => name;

    /// <summary>The reading fails if no row comes for this long.</summary>
    public TimeSpan Timeout { get; init; } = UsualTimeout;

    /// <summary>The members of the program's record type that cannot be columns.</summary>
    public IReadOnlyList<string> LeftOut { get; init; } = [];

    /// <summary>The enums of that type that the program does not mention. A job that names the dataset learns from them.</summary>
    public IReadOnlyList<string> Enums { get; init; } = [];

    /// <summary>The rows of each path, if these are merged from several; else empty.</summary>
    public IReadOnlyList<CodeRows> Parts { get; private init; } = [];

    /// <summary>The rows of a dataset with several paths. Each part is still read once, and stays a table of its own.</summary>
    public static CodeRows Merged(IReadOnlyList<CodeRows> parts) =>
        parts is [var only] ? only : new(parts[0].Name, parts[0].ReadAsync) { Parts = parts };

    /// <summary>Starts one reading of all rows.</summary>
    public IAsyncEnumerable<IReadOnlyDictionary<string, object?>> ReadAsync(CancellationToken cancellationToken) => read(cancellationToken);
}
