namespace FlameEdge.Live.Detecting.Levels;

/// <summary>Decides whether one value is gross, and whether it has been so for long enough to be held.</summary>
/// <param name="IsGross">True if it was gross in the last window that had it.</param>
/// <param name="IsHeld">True if it has been gross for hours, of late.</param>
/// <param name="Hours">Its gross time, less what has been forgotten.</param>
/// <param name="AwayHours">For how long it has been far from home without a break, whatever people have answered.</param>
/// <param name="AllowedHours">The longest such stay that their answers allow; null if no answer was about one.</param>
/// <param name="IsAnswered">True if people have called its present stay usual. That has no end then.</param>
internal readonly record struct GrossValue(bool IsGross, bool IsHeld, double Hours, double AwayHours, double? AllowedHours, bool IsAnswered)
{
    /// <summary>A value is gross from this many widths outside its range.</summary>
    public const double GrossWidths = 5;

    /// <summary>A held value is back within this many widths.</summary>
    public const double BackWidths = 2.5;

    /// <summary>A value is held after this many gross hours.</summary>
    public const double HoldHours = 12;

    // Any other value stays gross down to this many widths.
    private const double StillGrossWidths = 4;

    // The other hours count against it at a fifth, so one shift a day adds up. With this bound, a hold is forgotten within a week.
    private const double Forgetting = 0.2;
    private const double MostHours = 36;

    // As for a false alarm: an answer allows three times its own length, and an hour.
    private const double TimesAnswered = 3;

    /// <summary>True if it has stayed longer than the answers allow. The answer to a defrost does not make a thaw usual.</summary>
    public bool HasOverstayed() => !IsAnswered && AwayHours > AllowedHours;

    /// <summary>Follows a window.</summary>
    /// <param name="fromHome">How many widths it lies outside its range.</param>
    /// <param name="fromAnswers">The same with the modes that people have called usual.</param>
    /// <param name="hours">The time that the window covers.</param>
    /// <param name="isHolding">True while the held alarm is on.</param>
    public GrossValue After(double fromHome, double fromAnswers, double hours, bool isHolding)
    {
        var isAway = fromHome > (AwayHours > 0 ? BackWidths : GrossWidths);
        var next = isAway || !IsAnswered ? this : Allowing(AwayHours) with { IsAnswered = false };
        next = next with { AwayHours = isAway ? AwayHours + hours : 0 };
        var border = IsGross && IsHeld && isHolding ? BackWidths : StillGrossWidths;
        var isGross = (next.HasOverstayed() ? fromHome : fromAnswers) > (IsGross ? border : GrossWidths);
        var sum = Math.Clamp(Hours + (isGross ? hours : -Forgetting * hours), 0, MostHours);
        return next with { IsGross = isGross, Hours = sum, IsHeld = sum >= HoldHours || (IsHeld && sum > 0) };
    }

    /// <summary>Allows stays like one of this length.</summary>
    public GrossValue Allowing(double hours) => this with { AllowedHours = Math.Max(AllowedHours ?? 0, 1 + (TimesAnswered * hours)) };
}
