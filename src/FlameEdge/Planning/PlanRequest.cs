using FlameEdge.Models.Loading;
using FlameEdge.Planning.Profiling;
using FlameEdge.Topology;

namespace FlameEdge.Planning;

/// <summary>What a user of the tool or of the library asks the planner for.</summary>
/// <param name="Paths">The full path of each trainer's data.</param>
/// <param name="Label">The column to predict; empty for the classes of folders.</param>
/// <param name="Model">The model that the user has named, or else the default.</param>
internal sealed record PlanRequest(IReadOnlyList<string> Paths, string Label, ModelSpec Model)
{
    /// <inheritdoc cref="JobOutline.Title"/>
    public required string Title { get; init; }

    /// <inheritdoc cref="JobOutline.Origin"/>
    public required string Origin { get; init; }

    /// <summary>Words the advice.</summary>
    public required Remedies Remedies { get; init; }

    /// <summary>The loader of the run, so that the run finds the files parsed.</summary>
    public required DatasetLoader Loader { get; init; }

    /// <summary>The tables to examine; empty for pictures, sound and arrays.</summary>
    public IReadOnlyList<SourceTable> Tables { get; init; } = [];

    /// <summary>True if the job's quorum allows for tables that cannot be read. The run then reports them.</summary>
    public bool ToleratesFaults { get; init; }

    /// <summary><c>class</c>, <c>number</c> or <c>input</c>; null to decide by the label's values.</summary>
    public string? Predict { get; init; }

    /// <summary>True if classes are a default of the interface, and not the user's choice. Measured values are then refused.</summary>
    public bool AssumesClasses { get; init; }

    /// <summary>The columns that are not learned from, as they were typed.</summary>
    public IReadOnlyList<string> Ignore { get; init; } = [];

    /// <inheritdoc cref="JobOutline.WindowSamples"/>
    public int? Window { get; init; }

    /// <summary>How much later the predicted value lies; null for the row's own.</summary>
    public TimeSpan? Ahead { get; init; }

    /// <summary>The user's own network; null for a built-in model.</summary>
    public GivenModel? ModelFile { get; init; }

    /// <inheritdoc cref="JobOutline.Mean"/>
    public IReadOnlyList<string> Mean { get; init; } = [];

    /// <inheritdoc cref="JobOutline.Deviation"/>
    public IReadOnlyList<string> Deviation { get; init; } = [];

    /// <summary>True for a Canoe job, false for a federated one.</summary>
    public bool IsCanoe { get; init; }

    /// <summary>Gets a line for each table that is left out.</summary>
    public Action<string> Note { get; init; } = static _ => { };

    /// <summary>Gets the share of the tables that is read, from 0 to 1.</summary>
    public Action<double>? Progress { get; init; }
}
