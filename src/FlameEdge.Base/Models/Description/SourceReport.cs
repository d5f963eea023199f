using System.Text.Json.Serialization;

namespace FlameEdge.Models.Description;

/// <summary>A report with the name of its dataset.</summary>
/// <param name="From">The dataset, as the job names it.</param>
/// <param name="Report">The report. If the rules matter, it follows <see cref="DataRules.Former"/>, as stored runs may.</param>
internal sealed record SourceReport(string From, DataReport Report)
{
    /// <summary>The report under <see cref="DataRules.Current"/>; null if the rules make no difference.</summary>
    public DataReport? Current { get; init; }

    /// <summary>True if <see cref="DataRules.Current"/> refuse the source.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsRefused { get; init; }

    /// <summary>The report by one set of rules.</summary>
    public SourceReport By(int rules) => new(From, rules == DataRules.Former ? Report : Current ?? Report);

    /// <summary>Applies a change to both reports.</summary>
    public SourceReport With(Func<DataReport, DataReport> change) =>
        this with
        {
            Report = change(Report),
            Current = Current is null ? null : change(Current),
        };
}
