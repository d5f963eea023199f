using FlameEdge.Live;
using FlameEdge.Tests.Live.Alarms;
using static FlameEdge.Tests.Live.Alarms.PlayedPlant;

namespace FlameEdge.Tests.Live.Troubles;

/// <summary>Plays made rows of one machine through an agent, and lets people answer its alarms. Times are days since a Monday.</summary>
/// <param name="keys">Further keys of the monitor's <c>alarm</c>.</param>
internal sealed class AnsweredMachine(string[] fields, TimeSpan step, string keys = "")
{
    private readonly PlayedAgent _agent = Of(
        Measuring(string.Join(',', fields.Select(static name => $"'{name}'"))),
        $"'silentAfter':'never','alarm':{{'acceptAfter':'24h',{keys}}}"
    );

    /// <summary>Each message of an alarm for unusual behaviour, with the day of the row before it.</summary>
    public List<(double Day, LiveAlarm Alarm)> Messages { get; } = [];

    /// <summary>The alarm for unusual behaviour; null for none.</summary>
    public LiveAlarm? Alarm => _agent.Alarm("a")?.Causes.FirstOrDefault(static cause => cause.Kind == "unusual");

    /// <summary>The present score, incident and text, for the message of a failure.</summary>
    public string State => $"{_agent.Shown("a")?.Unusual} {_agent.Shown("a")?.Incident?.State} {Alarm?.Text}";

    /// <param name="rowAt">Gives the row of a time.</param>
    /// <param name="answerAt">Gives the answer a minute after each row; null for none.</param>
    public async Task PlayAsync(double days, Func<double, double[]> rowAt, Func<double, string?> answerAt)
    {
        for (var row = 0; row * step.TotalDays < days; row++)
        {
            var day = (row * step).TotalDays;
            var members = fields.Zip(rowAt(day), static (name, number) => FormattableString.Invariant($"'{name}':{number}"));
            _agent.Say($"{string.Join(',', members)}");
            await _agent.TurnAsync();
            await _agent.PlayAsync(Minute, Minute);
            if (Alarm is { } alarm && !(Messages is [.., var last] && (last.Alarm.Time, last.Alarm.Renewed) == (alarm.Time, alarm.Renewed)))
            {
                Messages.Add((day, alarm));
            }

            if (answerAt(day) is { } answer)
            {
                _agent.Monitor.Requests.Answer("a", answer);
                await _agent.TurnAsync();
            }

            await _agent.PlayAsync(step - Minute, step - Minute);
        }
    }

    public override string ToString() =>
        string.Concat(Messages.Select(static one => FormattableString.Invariant($"\n{one.Day:0.00}: {one.Alarm.Text}")));
}
