using FlameEdge.Live.Devices;
using FlameEdge.Models;

namespace FlameEdge.Live.HomeAssistant;

/// <summary>The measured values of a model. They are stored, so that their sensors stay while the model is not open.</summary>
/// <param name="Columns">The names of the values.</param>
/// <param name="Units">The unit of each; empty for none.</param>
/// <param name="Ahead">How far ahead the model predicts; null for the present.</param>
internal sealed record AnnouncedNumbers(string[] Columns, string[] Units, TimeSpan? Ahead)
{
    public static AnnouncedNumbers Of(ModelOutputs outputs) =>
        new(
            [.. outputs.Numbers.Select(static one => one.Column)],
            [.. outputs.Numbers.Select(static one => one.Unit ?? string.Empty)],
            outputs.Ahead
        );

    /// <summary>The outputs with these values.</summary>
    public ModelOutputs AddTo(ModelOutputs outputs) =>
        outputs with
        {
            Numbers = [.. Columns.Zip(Units, static (name, unit) => new NumberLabel(name, unit.Length > 0 ? unit : null, 0, 1))],
            Ahead = Ahead,
        };
}
