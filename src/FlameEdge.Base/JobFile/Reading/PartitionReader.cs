using System.Globalization;
using FlameEdge.Topology;

namespace FlameEdge.JobFile.Reading;

/// <summary>
/// Reads how an entry's rows are partitioned. Returns one <see cref="PartSpec"/> for each part, with the suffix of its dataset's name.
/// </summary>
internal sealed class PartitionReader(SpecMapping node, ulong jobSeed, SpecProblems problems)
{
    private const int MaxParts = 1_000_000;
    private static readonly string[] s_kinds = ["iid", "blocks", "modulo", "shards", "dirichlet", "column"];
    private readonly Fields _fields = new(node, "partition", JobKeys.Partition, problems);

    public IEnumerable<(string Suffix, PartSpec Part)> Read()
    {
        if (_fields.Required("kind", $"use {string.Join(", ", s_kinds)}") is null || _fields.OneOf("kind", s_kinds) is not { } kind)
        {
            return [];
        }

        Belongs("shardsPerPart", kind is "shards", "shards");
        Belongs("alpha", kind is "dirichlet", "dirichlet");
        Belongs("column", kind is "column", "column");
        Belongs("values", kind is "column", "column");
        var part = new PartSpec
        {
            Kind = kind,
            ShardsPerPart = _fields.Whole("shardsPerPart", 1) ?? 2,
            Alpha = _fields.Number("alpha", value => value > 0, "a number above 0") ?? 0.5,
            Seed = Seed(),
        };
        return kind == "column" ? ByColumn(part) : ByNumber(part);
    }

    private IEnumerable<(string Suffix, PartSpec Part)> ByNumber(PartSpec part)
    {
        var parts = _fields.Whole("parts", 1, MaxParts);
        if (parts is null && _fields["parts"] is null)
        {
            problems.Add(node, "partition: parts is missing; give the number of parts");
        }

        return Enumerable
            .Range(0, parts ?? 0)
            .Select(index => (index.ToString(CultureInfo.InvariantCulture), part with { Index = index, Parts = parts!.Value }));
    }

    private IEnumerable<(string Suffix, PartSpec Part)> ByColumn(PartSpec part)
    {
        Belongs("parts", false, "the other kinds");
        var column = _fields.Required("column", "name the column whose values make the parts")?.Text;
        var values = _fields.Scalars("values");
        if (values.Count == 0)
        {
            problems.Add(node, "partition: values is missing; list the column's values that make a part each");
        }

        return values.Select(
            (value, index) =>
                (
                    SafeName.From(value.Text) ?? value.Text,
                    part with
                    {
                        Index = index,
                        Parts = values.Count,
                        Column = column,
                        Value = value.Text,
                    }
                )
        );
    }

    private void Belongs(string key, bool isFit, string kind)
    {
        if (!isFit && _fields[key] is { } given)
        {
            problems.Add(given, $"partition: {key} belongs to kind {kind}; remove it");
        }
    }

    private ulong Seed()
    {
        if (_fields.Scalar("seed") is not { } scalar)
        {
            return jobSeed;
        }

        if (!ulong.TryParse(scalar.Text, NumberStyles.None, CultureInfo.InvariantCulture, out var seed))
        {
            _fields.Wrong(scalar, "seed", "a whole number of at least 0");
        }

        return seed;
    }
}
