using FlameEdge.Diagnostics;
using FlameEdge.Onnx.Declared;
using FlameEdge.Topology;

namespace FlameEdge.Cli.Checking;

/// <summary>Warns of a job whose ONNX file learns differently from the network that was exported.</summary>
internal static class ExportWarning
{
    /// <summary>Writes the warning, if there is one. Needs no data.</summary>
    public static void Write(JobSpec job, TextWriter error)
    {
        try
        {
            if (
                job.Model is { Kind: "onnx", IsOnlyScored: false, IsSolved: false } model
                && ExportDoubts.Of(TrainableFile.Read(model), model) is { } doubts
            )
            {
                error.WriteLine($"warning: {PlainText.Of(doubts)}");
            }
        }
        catch (ModelMismatchException)
        {
            // The file may be on the gateways. The worker that opens it reports its faults.
        }
    }
}
