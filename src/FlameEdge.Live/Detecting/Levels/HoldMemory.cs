namespace FlameEdge.Live.Detecting.Levels;

/// <summary>The stored state of <see cref="LevelHold"/>.</summary>
/// <param name="Values">The values that have something to remember, by their places among the values of the modes.</param>
/// <param name="Alarm">The timers of its alarm.</param>
/// <param name="ShownHours">For how long a held value has been gross without a break.</param>
internal sealed record HoldMemory(Dictionary<int, GrossValue> Values, CheckMemory[] Alarm, double ShownHours)
{
    /// <summary>A copy for a device whose present values are not known. Only a new window can raise the alarm again.</summary>
    public HoldMemory WithoutAlarm() =>
        new(Values.ToDictionary(static one => one.Key, static one => one.Value with { IsGross = false }), [], 0);

    /// <summary>A copy with the values of these places.</summary>
    public HoldMemory Pick(int[] places) =>
        this with
        {
            Values = places
                .Index()
                .Where(one => Values.ContainsKey(one.Item))
                .ToDictionary(static one => one.Index, one => Values[one.Item]),
        };
}
