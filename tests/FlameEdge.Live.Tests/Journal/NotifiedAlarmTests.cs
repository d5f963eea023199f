using FlameEdge.Live.Notifying;
using FlameEdge.Tests.Live.Alarms;

namespace FlameEdge.Tests.Live.Journal;

/// <summary>Every alarm that reaches a webhook has a journal entry, of its own or of its devices.</summary>
[Trait("group", "all")]
public sealed class NotifiedAlarmTests
{
    [Fact]
    public async Task This_holds_in_any_history_of_four_devices()
    {
        var sent = new List<Notification>();
        for (var seed = 1UL; seed <= 6; seed++)
        {
            var hall = new RandomHall(seed);
            await using var bench = await hall.Agent.NotifyAsync();
            await hall.PlayAsync(static () => { });

            var entries = (await hall.Agent.Journal.PagesAsync())
                .Entries()
                .FindAll(static one => one.Event is "alarm" or "changed" or "test");
            var messages = (await bench.StoredAsync()).FindAll(static one => one.State is Notification.Began or Notification.Changed);
            Assert.All(messages, message =>
                Assert.Contains(entries, entry =>
                    entry.Kind == message.Alarm.Kind
                    && entry.Time <= message.Time
                    && (
                        message.Source.IsShared
                        || (entry.Device == message.Source.Level && (entry.IncidentId == message.Alarm.IncidentId || entry.Event == "test"))
                    )
                )
            );
            sent.AddRange(messages);
        }

        Assert.Equal([false, true], sent.Select(static message => message.Source.IsShared).Distinct().Order());
    }
}
