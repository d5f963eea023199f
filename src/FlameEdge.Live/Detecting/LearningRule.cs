using static FlameEdge.Live.Detecting.WindowFacts;

namespace FlameEdge.Live.Detecting;

/// <summary>The one table of which windows the checks may learn from. docs/detector-details.md prints it.</summary>
internal static class LearningRule
{
    /// <summary>True if a window with these facts may be learned.</summary>
    public static bool Allows(Lesson lesson, WindowFacts facts) => (facts & BarredBy(lesson)) == None;

    private static WindowFacts BarredBy(Lesson lesson) =>
        lesson switch
        {
            Lesson.Modes => Alarm,

            Lesson.Bands => KnownFault | LastingAlarm,
            Lesson.Hours or Lesson.Relation => KnownFault | LastingAlarm | Gross,
            _ => KnownFault,
        };
}
