using FlameEdge.Live.Detecting;

namespace FlameEdge.Live.Devices.Alarms;

/// <summary>The last change that counts as usual without an answer. People can take that back.</summary>
/// <param name="Id">The id of its alarm, and of the question that remains.</param>
/// <param name="Series">Its values and its time.</param>
/// <param name="Modes">The device's modes before it.</param>
internal sealed record AcceptedLevel(string Id, UnusualSeries Series, OperatingMode[] Modes);
