using FlameEdge.Live.Devices.Alarms;
using FlameEdge.Live.History;
using FlameEdge.Topology.Reading;

namespace FlameEdge.Live.Devices;

/// <summary>Executes people's commands for devices. Not thread-safe.</summary>
/// <param name="posts">The devices' retained messages.</param>
internal sealed class DeviceCommands(WatchedDevices devices, DevicePosts posts, MonitorRules terms)
{
    /// <summary>Clients stop asking when they receive this reason.</summary>
    public const string HistoryIsOff = "the device's policy does not allow 'history'; only its owner can change that";

    private const int MaxHistoryRequests = 16;

    /// <summary>The pending requests for a device's history.</summary>
    public RequestQueue<HistoryRequest> HistoryRequests { get; } = new(MaxHistoryRequests);

    /// <summary>Executes a command. Returns null, or the reason why it is rejected.</summary>
    /// <param name="level">The device's topic level, or <c>all</c>.</param>
    public string? Do(string level, string text, TimeSpan now)
    {
        var meant = devices.MeantBy(level);
        if (meant.Count == 0)
        {
            return devices.Unknown(level);
        }

        string[] words = text.Trim().Trim('"').Split(' ', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries);
        switch (words)
        {
            case ["pause", var length] when Durations.TryParse(length, out var pause):
                meant.ForEach(device => device.Pause(now + pause));
                break;
            case ["resume"]:
                meant.ForEach(device => device.Resume(now));
                break;
            case ["test"]:
                meant.ForEach(device => device.Test(now));
                break;
            case ["limit", .. var limit]:
                if (LimitCommand.Do(limit, terms.Fields, meant.ConvertAll(static device => device.Limits)) is { } why)
                {
                    return why;
                }

                devices.HasLimits = true;
                break;
            case ["forget"]:
                meant.ForEach(devices.Forget);
                posts.ForgetShared(devices.All.Count);
                return null;
            case ["history", ..] when !terms.SendsHistory:
                return HistoryIsOff;
            case ["history", .. var rest] when HistoryRequest.Read(meant[0].Level, rest) is { } request:
                return meant.Count > 1 ? "ask one device for its history, not all"
                    : HistoryRequests.TryAdd(request) ? null
                    : $"{MaxHistoryRequests} others wait for a history; ask again in a moment";
            default:
                return "write pause 8h, resume, test, forget, limit FIELD above 80 or history 8h a1";
        }

        meant.ForEach(devices.Note);
        return null;
    }
}
