using System.Text.Json;
using FlameEdge.Channels;
using FlameEdge.Live.Devices;

namespace FlameEdge.Live.Notifying;

/// <summary>Derives alarm changes from a monitor's messages, so that webhooks and the broker receive the same alarms.</summary>
internal static class PostedAlarms
{
    /// <summary>
    /// Finds the alarm changes in the messages of one turn. A start publishes the alarms of all devices, so none is missed after a kill.
    /// </summary>
    public static List<AlarmChange> In(IReadOnlyList<LivePost> posts, string agent, MonitorRules terms)
    {
        var changes = new List<AlarmChange>();
        foreach (var device in posts.GroupBy(static post => post.Level, StringComparer.Ordinal))
        {
            if (device.LastOrDefault(static post => post.Kind == LiveKind.Alarm) is not { } posted)
            {
                continue;
            }

            var state = posted.State;
            var alarm = posted.Payload is { } json ? JsonSerializer.Deserialize(json, LiveJson.Default.LiveAlarm) : null;
            var isAll = device.Key == LiveTopic.All;
            var source = new AlarmSource(agent, terms.Dataset, device.Key)
            {
                Device = state?.Device ?? (alarm is null ? null : device.Key),
                IsShared = isAll && terms.HasDevices,
            };
            var isGone = !isAll && device.LastOrDefault(static post => post.Kind == LiveKind.State) is { Payload: null };
            var ended = device.SelectMany(static post => post.Ended).OrderByDescending(static one => one.Why?.IsAcceptance).ToList();
            var end = isGone ? LiveAlarmEnd.Unwatched : ended.FirstOrDefault()?.Why;
            changes.Add(
                new(source, alarm)
                {
                    IsCovered = state?.Covered == true,
                    IsGone = isGone,
                    Ending = end?.Text,
                    Reason = end?.Reason,
                    Accepted = ended.FirstOrDefault(static one => one.Why?.IsAcceptance == true)?.Cause,
                }
            );
        }

        return changes;
    }
}
