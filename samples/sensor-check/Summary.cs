namespace SensorCheck;

/// <summary>All that leaves a machine: its name, and the mean of each sensor.</summary>
internal sealed record Summary(string Machine, Dictionary<string, double> Means);
