using FlameEdge.Control.Jobs.Life;
using FlameEdge.Topology;

namespace FlameEdge.Control.Jobs.Standby;

/// <summary>Lists the stored state of a controller at one moment, each part by its SHA-256.</summary>
/// <param name="Epoch">The controller's epoch.</param>
/// <param name="Number">Counts the lists of this epoch.</param>
/// <param name="Origin">The name that this state keeps through all its copies.</param>
/// <param name="Self">The controller's own stored state.</param>
/// <param name="Jobs">The records, by job.</param>
/// <param name="Content">Files, documents, checkpoints and models.</param>
internal sealed record StateList(
    long Epoch,
    long Number,
    string? Origin,
    string Self,
    IReadOnlyDictionary<string, string> Jobs,
    IReadOnlyList<string> Content
)
{
    private const int HashDigits = 64;

    /// <summary>The stored problems; null if there are none.</summary>
    public string? Problems { get; init; }

    /// <summary>Reads a list. Returns null if the JSON is not a valid list.</summary>
    public static StateList? Read(byte[] json) =>
        Fleet.FleetJson.ReadStored(json, ControllerJson.Default.StateList) is { Jobs: not null, Content: not null } list
        && list.Jobs.Keys.All(SafeName.IsSafe)
        && list.Content.Concat(list.Jobs.Values).Append(list.Self).Append(list.Problems ?? list.Self).All(IsHash)
            ? list
            : null;

    /// <summary>True for a SHA-256 in lower-case hexadecimal digits.</summary>
    public static bool IsHash(string? text) => text is { Length: HashDigits } && text.All(char.IsAsciiHexDigitLower);
}
