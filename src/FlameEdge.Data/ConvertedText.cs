using FlameEdge.Diagnostics;
using FlameEdge.Files;
using FlameEdge.Topology;

namespace FlameEdge.Data;

/// <summary>The table of a file in another format, as the bytes of a CSV file.</summary>
internal abstract class ConvertedText : ForwardStream
{
    /// <summary>
    /// Takes an open file and its path, and returns null if it does not know the format. Only the tool sets it, so that the agent does not
    /// contain the libraries.
    /// </summary>
    public static Func<FileStream, string, ConvertedText?>? Converter { get; set; }

    /// <summary>The length of the text.</summary>
    public abstract long Bytes { get; }

    /// <summary>Gets the number of bytes so far after each read; null for none.</summary>
    public Action<long>? Report { get; set; }

    /// <summary>Names the parts of the file that are left out; null if there are none.</summary>
    public abstract DataText? Note { get; }

    /// <summary>Replaces the settings that the conversion has decided, such as the separator.</summary>
    public abstract CsvSpec Adjust(CsvSpec spec);
}
