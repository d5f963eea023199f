namespace FlameEdge.Scenarios.Sensors;

/// <summary>A leak at a sensor of its own, so that its number is in every entry and message about it.</summary>
/// <param name="IsOver">True if the sensor reports the leak's end at once.</param>
/// <param name="IsInCellar">True if the filters of two datasets match the sensor.</param>
internal sealed record Leak(int Number, bool IsOver, bool IsInCellar)
{
    public string Device => $"leak-{Number:D4}";

    public string Topic => $"site/{(IsInCellar ? "cellar" : "hall")}/{Device}";

    public string[] Datasets => IsInCellar ? ["leaks", "cellar"] : ["leaks"];
}
