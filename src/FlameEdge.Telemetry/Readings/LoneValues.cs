namespace FlameEdge.Telemetry.Readings;

/// <summary>Remembers the known codes that came alone in one field. The sender uses one that came twice for a failed read.</summary>
/// <remarks>0 is never far, so it marks a free place.</remarks>
internal struct LoneValues
{
    private (double Newer, double Older) _once;
    private (double Newer, double Older) _codes;

    /// <summary>True if the number has come alone twice.</summary>
    public readonly bool IsCode(double number) => number != 0 && (number == _codes.Newer || number == _codes.Older);

    /// <summary>A far number has come between two usual ones.</summary>
    public void Add(double number)
    {
        if (number != _once.Newer && number != _once.Older)
        {
            _once = (number, _once.Newer);
        }
        else if (!IsCode(number))
        {
            _codes = (number, _codes.Newer);
        }
    }

    /// <summary>A far number has lasted, or has led to another one. So the field can really have it.</summary>
    public void Remove(double number)
    {
        _once = Without(_once, number);
        _codes = Without(_codes, number);
    }

    private static (double, double) Without((double Newer, double Older) kept, double number) =>
        kept.Newer == number ? (kept.Older, 0) : (kept.Newer, kept.Older == number ? 0 : kept.Older);
}
