namespace SensorCheck;

/// <summary>A sensor whose mean is far from the median of the machines' means.</summary>
internal sealed record Finding(string Sensor, double Mean, double Usual);
