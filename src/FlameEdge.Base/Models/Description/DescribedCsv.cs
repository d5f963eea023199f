using FlameEdge.Topology;

namespace FlameEdge.Models.Description;

/// <summary>What a job states about the form of its CSV files. A predictor needs it to read more such files.</summary>
internal sealed record DescribedCsv(char? Separator = null, char? DecimalMark = null, int? Header = null)
{
    /// <summary>True if files of this form can be read.</summary>
    internal bool IsValid =>
        Separator is null or '\t' or (>= ' ' and <= '~' and not '"') && DecimalMark is null or '.' or ',' && Header is null or >= 0;

    /// <summary>Null if the job states nothing.</summary>
    public static DescribedCsv? Of(CsvSpec spec) =>
        spec is { Separator: null, DecimalMark: null, Header: null } ? null : new(spec.Separator, spec.DecimalMark, spec.Header);
}
