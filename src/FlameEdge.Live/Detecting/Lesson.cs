namespace FlameEdge.Live.Detecting;

/// <summary>What the checks learn from windows.</summary>
internal enum Lesson
{
    /// <summary>The modes of <c>range</c>.</summary>
    Modes,

    /// <summary>The limit of <c>range</c>.</summary>
    RangeLimit,

    /// <summary>The bands and limits of <c>record</c>, <c>jump</c> and <c>clock</c>.</summary>
    Bands,

    /// <summary>The level of each hour of the day, for <c>clock</c>.</summary>
    Hours,

    /// <summary>How long a value stays the same, for <c>stuck</c>.</summary>
    Stillness,

    /// <summary>The model of <c>relation</c>, and its limit for hours.</summary>
    Relation,

    /// <summary>The limit of <c>relation</c> for single windows.</summary>
    FarLimit,

    /// <summary>The hours of the last weeks, for <c>week</c>.</summary>
    Weeks,

    /// <summary>Unusual behaviour that comes at one time of each week.</summary>
    Habits,
}
