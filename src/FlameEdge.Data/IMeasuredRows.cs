using FlameEdge.Models;
using FlameEdge.Models.Description;

namespace FlameEdge.Data;

/// <summary>The rows of a file or folder as input for a learned model. Nothing is scaled or standardized.</summary>
internal interface IMeasuredRows
{
    /// <summary>The name in messages.</summary>
    string Name { get; }

    /// <summary>Number of rows.</summary>
    int Count { get; }

    /// <summary>The rows' own measured labels, NaN if missing; null if they have none.</summary>
    MeasuredLabels? Measured { get; }

    /// <summary>The names of the <see cref="Cells"/>.</summary>
    IReadOnlyList<string> Columns { get; }

    /// <summary>The cell separator for output.</summary>
    char Separator { get; }

    /// <summary>The decimal mark for output.</summary>
    char DecimalMark { get; }

    /// <summary>Warnings, one line each.</summary>
    IReadOnlyList<string> Warnings { get; }

    /// <summary>Reads a range of rows.</summary>
    MeasuredRows Rows(int first, int count);

    /// <summary>The job's class of a row; -1 if it has none that the job knows.</summary>
    int LabelOf(int row);

    /// <summary>The number in a column of numbers; null for other columns.</summary>
    double? NumberOf(int row, string column);

    /// <summary>The position of a row for messages.</summary>
    string Place(int row);

    /// <summary>The texts that identify each row in the output.</summary>
    IEnumerable<IReadOnlyList<string>> Cells();

    /// <summary>True for a row of a series that the model was not trained for.</summary>
    bool IsOfOtherSeries(int row) => false;

    /// <inheritdoc cref="RowTable.RecordingOf"/>
    long? RecordingOf(int row) => null;
}
