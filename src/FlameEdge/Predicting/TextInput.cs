using System.Globalization;
using System.Text;
using FlameEdge.Data.Code;
using FlameEdge.Data.Csv;
using FlameEdge.JobFile.Reading;
using FlameEdge.Models.Description;

namespace FlameEdge.Predicting;

/// <summary>Reads a row's value for a column of categories or compass points, by the rules for a file's cell. Thread-safe.</summary>
internal sealed class TextInput
{
    private readonly string _column;
    private readonly MissingMarks _missing;
    private readonly bool _isCompass;

    // The model's categories by their composed Unicode form. An older model may know a text in another form.
    private readonly Dictionary<string, string> _known;

    public TextInput(DataDescription description, string column, MissingMarks missing)
    {
        _column = column;
        _missing = missing;
        var features = description.Features.Where(feature => feature.Input == column).ToList();
        _isCompass = features.TrueForAll(static feature => feature.Kind == "compass");
        _known = new(features.Find(static feature => feature.IgnoresCase)?.Comparer);
        foreach (var text in features.SelectMany(static feature => feature.Values ?? []))
        {
            _known[ComposedText.Of(text)] = text;
        }
    }

    /// <summary>The model's text for an <see cref="RowValues.Unwrapped"/> value; empty if it is missing.</summary>
    /// <exception cref="ArgumentException">A cell cannot hold the value.</exception>
    public string Read(object? value)
    {
        var cell = RowValues.CellOf(value) ?? KnownTextOf(value);
        if (_missing.IsTextMissing(cell))
        {
            return string.Empty;
        }

        var text = Ascii.IsValid(cell) ? cell : ComposedText.Of(cell);
        return _isCompass ? text.ToUpperInvariant() : _known.GetValueOrDefault(text) ?? (value is bool ? SpellingOf(text) : text);
    }

    // Programs write a bool as true, True or TRUE, and the model knows the form of its own files.
    private string SpellingOf(string word) =>
        _known.Values.FirstOrDefault(known => known.Equals(word, StringComparison.OrdinalIgnoreCase)) ?? word;

    // The text of any other object may be only the name of its type, so it counts only if the model knows it.
    private string KnownTextOf(object? value) =>
        Convert.ToString(value, CultureInfo.InvariantCulture)?.Trim() is { } text && _known.ContainsKey(ComposedText.Of(text))
            ? text
            : throw RowValues.Refusal(_column, value, "but the model learned from texts. Give a text, or null where it is not known");
}
