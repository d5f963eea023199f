using System.Globalization;

namespace FlameEdge.Telemetry.Payloads;

/// <summary>The states in the message that is being read. Not thread-safe.</summary>
/// <remarks>In a <see cref="Reading"/> the states follow the numbers, and each has a code in place of its text.</remarks>
/// <param name="first">The place of the first state among the fields that are read.</param>
internal sealed class MessageStates(int first)
{
    private readonly List<string> _texts = [];

    /// <summary>The place of the first state, which is the count of the numbers.</summary>
    public int First => first;

    /// <summary>The states since the last <see cref="Clear"/>, each with its place in <c>states</c>.</summary>
    public List<(string Device, int State, string Text)> Found { get; } = [];

    /// <summary>True if the field at this place is a state.</summary>
    public bool Has(int field) => field >= first;

    /// <summary>The number that stands for a text in a reading.</summary>
    public double CodeOf(string text)
    {
        _texts.Add(StateText.Of(text));
        return _texts.Count - 1;
    }

    /// <summary>The code for a state that was decoded as a number. A missing one stays NaN.</summary>
    public double CodeOf(double number) => double.IsNaN(number) ? number : CodeOf(number.ToString(CultureInfo.InvariantCulture));

    /// <summary>Moves the states of a reading to <see cref="Found"/>. Returns true if it had any.</summary>
    public bool TakeFrom(Reading reading, string device)
    {
        var before = Found.Count;
        for (var field = first; field < reading.Values.Length; field++)
        {
            foreach (var code in reading.Values[field] ?? [])
            {
                Found.Add((device, field - first, double.IsNaN(code) ? string.Empty : _texts[(int)code]));
            }

            reading.Values[field] = null;
        }

        return Found.Count > before;
    }

    /// <summary>Begins the next message.</summary>
    public void Clear()
    {
        _texts.Clear();
        Found.Clear();
    }
}
