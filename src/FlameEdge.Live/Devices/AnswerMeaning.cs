using FlameEdge.JobFile.Reading;
using FlameEdge.Live.Answers;
using FlameEdge.Telemetry;

namespace FlameEdge.Live.Devices;

/// <summary>The meaning of an answer's words for a dataset. The members are those of <see cref="GivenAnswer"/>.</summary>
internal sealed record AnswerMeaning(string? Class, bool? IsUsual, bool AddsClass, string? Before)
{
    /// <summary>Interprets an answer. Returns its meaning, or the reason why it is rejected.</summary>
    /// <param name="classes">The classes that the answer may name.</param>
    public static (AnswerMeaning? Meaning, string? Why) Of(AnswerText written, IReadOnlyList<string> classes, MonitorRules terms)
    {
        var names = new ClassNames([.. classes.Select(ComposedText.Of)]);
        var before = written.Before is { } word && names.Find(word) is { } place ? classes[place] : null;
        if (written.Before is { } wrong && (before is null || RaisesAlarm(before, classes, terms)))
        {
            return (null, $"'before' is {ReceivedText.Quote(wrong)}; write a class of the dataset that raises no alarm, or leave it out");
        }

        var found = names.Find(written.Class) is { } index ? classes[index] : null;
        if (found is not null || written.Class is "usual" or "unusual")
        {
            bool? isUsual =
                written.Class == "usual" ? true
                : written.Class == "unusual" || RaisesAlarm(found, classes, terms) ? false
                : null;
            return (new(found, isUsual, AddsClass: false, before), null);
        }

        if (written.Add && terms.Added is { } added)
        {
            var name = ComposedText.Of(written.Class.Trim());
            bool? isUsual = terms.ChosenClasses is null || RaisesAlarm(name, classes, terms) ? false : null;
            return added.Problem(name, terms.Classes) is { } why ? (null, why) : (new(name, isUsual, AddsClass: true, before), null);
        }

        var quoted = ReceivedText.Quote(written.Class);
        return (
            null,
            classes.Count == 0
                ? $"the dataset has no 'classes', so {quoted} has no meaning; write usual or unusual"
                : $"{quoted} is none of the classes {names.All}{names.Hint(written.Class)}; write one of them, usual or unusual"
                    + (terms.Classes.Count > 0 ? ". For a new class, answer in JSON with \"add\":true" : string.Empty)
        );
    }

    /// <summary>Returns the answer with this meaning filled in.</summary>
    public GivenAnswer AddTo(GivenAnswer answer) =>
        answer with
        {
            Class = Class,
            IsUsual = IsUsual,
            AddsClass = AddsClass,
            Before = Before,
        };

    private static bool RaisesAlarm(string? name, IReadOnlyList<string> classes, MonitorRules terms) =>
        name is not null && terms.AlarmClasses(classes).Select(ComposedText.Of).Contains(ComposedText.Of(name));
}
