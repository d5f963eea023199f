using FlameEdge.Files;
using FlameEdge.Topology;

namespace FlameEdge.JobFile.Reading;

/// <summary>Reads the <c>csv</c> settings of a dataset entry, for files whose format cannot be detected.</summary>
internal sealed class CsvFormReader(Fields dataset)
{
    private static readonly CsvSpec s_foundByLooking = new();

    /// <summary>Reads the settings. Absent ones are later detected from the files.</summary>
    public CsvSpec Read()
    {
        if (dataset.Mapping("csv") is not { } node)
        {
            return s_foundByLooking;
        }

        var fields = new Fields(node, "csv", JobKeys.Csv, dataset.Problems);
        return new()
        {
            Separator = Separator(fields),
            DecimalMark = fields.OneOf("decimal", [".", ","])?[0],
            Header = fields.Text("header") is "none" ? 0 : fields.Whole("header", 1),
            Missing = [.. fields.Scalars("missing").Select(mark => mark.Text.Trim())],
            Encoding = Encoding(fields),
        };
    }

    /// <summary>Adds to <c>csv.encoding</c> in each dataset of a job that reads tables. What a dataset names itself stays.</summary>
    public static void NameEncoding(SpecMapping job, string? encoding, SpecProblems problems)
    {
        if (encoding is null || (job["model"] as SpecMapping)?["kind"] is SpecScalar { Text: SourceSpec.OwnFormat })
        {
            return;
        }

        var entries = ((job["datasets"] as SpecSequence)?.Items ?? []).OfType<SpecMapping>().ToList();
        if (!entries.Exists(ReadsTables) && entries.Find(static entry => (entry["path"] ?? entry["paths"]) is null) is { } onBoard)
        {
            problems.Add(
                onBoard,
                $"--encoding cannot change a dataset of the gateways; add csv: {{ encoding: {Quoted(encoding)} }} to it "
                    + "in their configuration. If the job has failed, continue it with 'flame-edge job resume'"
            );
        }

        foreach (var entry in entries.Where(ReadsTables))
        {
            if (entry["csv"] is null or SpecScalar { IsNull: true })
            {
                entry.Set(new(entry.Position, "csv"), new SpecMapping(entry.Position, []));
            }

            if (entry["csv"] is SpecMapping csv && csv["encoding"] is null or SpecScalar { IsNull: false })
            {
                var own = csv["encoding"] as SpecScalar;
                var place = own?.Position ?? entry.Position;
                csv.Set(new(place, "encoding"), new SpecScalar(place, FileEncodings.Merge(encoding, own?.Text) ?? encoding));
            }
        }
    }

    private static string Quoted(string value) => value.Contains('=', StringComparison.Ordinal) ? $"\"{value}\"" : value;

    private static bool ReadsTables(SpecMapping entry)
    {
        var paths = entry["path"] ?? entry["paths"];
        return (paths is SpecSequence { Items: [var first, ..] } ? first : paths) is SpecScalar path
            && ((entry["format"] as SpecScalar)?.Text ?? SampleFormats.OfFile(path.Text) ?? "csv") == "csv";
    }

    private static string? Encoding(Fields fields)
    {
        var name = fields.Scalar("encoding");
        if (name is not null && !FileEncodings.AreValid(name.Text))
        {
            fields.Wrong(name, "encoding", FileEncodings.Wanted);
        }

        return name?.Text;
    }

    private static char? Separator(Fields fields)
    {
        if (fields.Scalar("separator") is not { } scalar)
        {
            return null;
        }

        if (scalar.Text is "tab" or "\\t")
        {
            return '\t';
        }

        if (scalar.Text is [var only] && !char.IsLetterOrDigit(only) && only is not ('"' or '\r' or '\n' or '.' or '-'))
        {
            return only;
        }

        fields.Wrong(scalar, "separator", "one character such as ';', or tab");
        return null;
    }
}
