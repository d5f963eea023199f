using System.CommandLine;
using System.Globalization;
using FlameEdge.Diagnostics;
using FlameEdge.Onnx.CExport;
using FlameEdge.Onnx.Predicting;

namespace FlameEdge.Cli.Verbs;

/// <summary>The options of <c>model export</c> that choose and shape a C header.</summary>
internal sealed class HeaderArguments
{
    private readonly Option<string?> _format = new("--format")
    {
        Description = "onnx, or c for a header for microcontrollers; by default c if the output ends in .h or .hpp",
    };
    private readonly Option<string?> _name = new("--name")
    {
        Description = $"the start of all identifiers in a C header; by default {CHeader.DefaultName}",
        HelpName = "NAME",
    };
    private readonly Option<string?> _leaves = new("--leaves")
    {
        Description = "how a C header stores the leaves of trees; by default float. int16 needs less flash, and rounds them",
    };

    public HeaderArguments(Command verb)
    {
        _format.AcceptOnlyFromAmong("onnx", "c");
        _leaves.AcceptOnlyFromAmong("float", "int16");
        verb.Add(_format);
        verb.Add(_name);
        verb.Add(_leaves);
    }

    /// <summary>The lines that report the memory of a header.</summary>
    public static string NeedsOf(CHeader header) =>
        string.Create(
            CultureInfo.InvariantCulture,
            $"""
            flash: {header.TableBytes} bytes of tables, about {Math.Ceiling(header.FlashBytes / 1000.0)} kB with the code on a Cortex-M4F
            stack: about {header.StackBytes} bytes, and {header.BufferBytes} bytes for the arrays that you pass
            """
        );

    /// <summary>True if the command line asks for a header.</summary>
    /// <exception cref="TopologyException">It asks for ONNX, and has options of a header.</exception>
    public bool IsChosen(ParseResult parsed, string output)
    {
        var isChosen = parsed.GetValue(_format) is { } format
            ? format == "c"
            : Path.GetExtension(output).ToUpperInvariant() is ".H" or ".HPP";
        return isChosen || (parsed.GetValue(_name) ?? parsed.GetValue(_leaves)) is null
            ? isChosen
            : throw new TopologyException("--name and --leaves have no effect on an ONNX file. Add --format c, or leave them out.");
    }

    /// <summary>Makes the header of the predictor at <paramref name="path"/>.</summary>
    public CHeader HeaderOf(ParseResult parsed, string path)
    {
        var name = parsed.GetValue(_name) ?? CHeader.DefaultName;
        return CHeader.IsName(name)
            ? CHeader.Of(PredictorFile.Read(path), Path.GetFileName(path), name, parsed.GetValue(_leaves) == "int16")
            : throw new TopologyException(
                $"--name '{name}' is not a C identifier. Use up to {CHeader.LongestName} of a-z, A-Z, 0-9 and _, with no digit first."
            );
    }
}
