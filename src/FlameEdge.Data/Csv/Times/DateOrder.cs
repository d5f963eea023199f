namespace FlameEdge.Data.Csv.Times;

/// <summary>The order of day, month and year in a date such as 03/04/05.</summary>
internal enum DateOrder
{
    /// <summary>Month, day, year. This also reads dates that begin with a year of four digits.</summary>
    MonthFirst,

    /// <summary>Day, month, year.</summary>
    DayFirst,

    /// <summary>A year of two digits, month, day.</summary>
    YearFirst,
}
