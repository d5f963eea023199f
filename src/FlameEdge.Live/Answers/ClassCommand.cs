using System.Text;
using FlameEdge.Files;
using FlameEdge.JobFile.Reading;
using FlameEdge.Telemetry;

namespace FlameEdge.Live.Answers;

/// <summary>A command that renames or removes an added class.</summary>
internal sealed record ClassCommand
{
    /// <summary>The hint that describes valid commands.</summary>
    public const string Form = """write {"rename":"baering","to":"bearing"} or {"remove":"leak"}""";

    /// <summary>The class to rename.</summary>
    public string? Rename { get; init; }

    /// <summary>Its new name. If that class exists, both are merged.</summary>
    public string? To { get; init; }

    /// <summary><c>true</c> if a new name that resembles another class is meant.</summary>
    public bool New { get; init; }

    /// <summary>The class to remove with its labels.</summary>
    public string? Remove { get; init; }

    /// <summary>Up to 16 characters. Commands with the same id count once, so one can be sent to several gateways.</summary>
    public string? Id { get; init; }

    /// <summary>Parses a command; null if the text is not one.</summary>
    public static ClassCommand? Read(string text)
    {
        var command = AnswerJson.Default.ClassCommand.TryRead(Encoding.UTF8.GetBytes(text));
        var isOne = command is { Rename: not null, To: not null, Remove: null } or { Rename: null, To: null, Remove: not null };
        return isOne && command?.Id is null or { Length: > 0 and <= ClassChange.LongestId } ? command : null;
    }

    /// <summary>The change that the command asks for.</summary>
    public ClassChange ChangeAt(long time) =>
        new(
            Id ?? ClassChange.NewId(),
            time,
            ComposedText.Of((Rename ?? Remove ?? string.Empty).Trim()),
            To is null ? null : ComposedText.Of(To.Trim())
        );
}
