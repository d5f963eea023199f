using System.CommandLine;
using FlameEdge.Diagnostics;
using FlameEdge.Live.Answers;
using FlameEdge.Telemetry;

namespace FlameEdge.Cli.Learning;

/// <summary>The options of <c>learn</c> that correct labels.</summary>
internal sealed class CorrectionArguments
{
    private readonly Option<string?> _rename = new("--rename")
    {
        Description = "rename this class on all gateways; needs --to",
        HelpName = "CLASS",
    };
    private readonly Option<string?> _to = new("--to")
    {
        Description = "the new name; if that class exists, both are merged",
        HelpName = "CLASS",
    };
    private readonly Option<bool> _new = new("--new") { Description = "accept a new name that resembles another class" };
    private readonly Option<string?> _remove = new("--remove")
    {
        Description = "remove this class and its labels on all gateways",
        HelpName = "CLASS",
    };
    private readonly Option<string?> _undo = new("--undo")
    {
        Description = "take back the last answer about this device",
        HelpName = "DEVICE",
    };

    public CorrectionArguments(Command verb) => Array.ForEach<Option>([_rename, _to, _new, _remove, _undo], verb.Add);

    /// <summary>The change of a class, or the device of <c>--undo</c>, or neither.</summary>
    /// <exception cref="TopologyException">The options cannot be combined.</exception>
    public (ClassCommand? OfClass, string? Undo) Read(ParseResult parsed, bool isShared)
    {
        var command = new ClassCommand
        {
            Rename = parsed.GetValue(_rename),
            To = parsed.GetValue(_to),
            New = parsed.GetValue(_new),
            Remove = parsed.GetValue(_remove),
            Id = ClassChange.NewId(),
        };
        return (command, parsed.GetValue(_undo)) switch
        {
            ({ Rename: null, To: null, New: false, Remove: null }, var device) when device is null || !isShared => (null, device),
            ({ Rename: not null, To: not null, Remove: null } or { Rename: null, To: null, New: false }, null) when !isShared => (
                command,
                null
            ),
            _ => throw new TopologyException("write only one of --rename CLASS --to CLASS, --remove CLASS, --undo DEVICE and --shared"),
        };
    }
}
