namespace FlameEdge.Telemetry.Finding;

/// <summary>A value in a message, under the name by which a dataset reads it.</summary>
/// <param name="Name">The field.</param>
/// <param name="Text">The value as it was written.</param>
/// <param name="Number">NaN for a missing value, null for other text.</param>
internal readonly record struct SeenValue(string Name, string Text, double? Number)
{
    /// <summary>The maximum number of values listed for one reading, and of readings listed for one message.</summary>
    public const int MaxCount = 512;

    /// <summary>The length of an array of samples, whose last one is <see cref="Number"/>; 0 for a single value.</summary>
    public int Samples { get; init; }

    /// <summary>The unit that the message gives the value; null for none.</summary>
    public string? Unit { get; init; }

    /// <summary>True if the value came as a text, which may be hexadecimal.</summary>
    public bool IsQuoted { get; init; }

    /// <summary>The key of the mark beside the value, if that is 192; otherwise null.</summary>
    public string? MarkKey { get; init; }

    /// <summary>True for an array with samples on both sides of zero.</summary>
    public bool CrossesZero { get; init; }

    /// <summary>True for an array with three of four values below zero, as decibels are.</summary>
    public bool IsMostlyNegative { get; init; }

    /// <summary>True for an array of whole numbers from 0 to 255.</summary>
    public bool IsListOfBytes { get; init; }

    /// <summary>The number of bytes in a long text of base64, or in a binary message; 0 for other values.</summary>
    public int Bytes { get; init; }

    /// <summary>True if these bytes are written as hexadecimal digits.</summary>
    public bool IsHexBytes { get; init; }

    /// <summary>Creates a value from its text.</summary>
    public static SeenValue Of(string name, string text) => new(name, text, ReadingValue.Of(text)) { IsQuoted = true };
}
