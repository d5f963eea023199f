using System.Globalization;
using System.Text.Json.Serialization;

namespace FlameEdge.Rounds;

/// <summary>The errors of a model's predictions of a measured value, in the value's own unit.</summary>
/// <param name="Label">The column or field that holds the value.</param>
/// <param name="Unit">Its unit. Missing if the job names none.</param>
/// <param name="Rows">Number of rows scored.</param>
/// <param name="Mae">Mean absolute error.</param>
/// <param name="Rmse">Root mean square error.</param>
/// <param name="R2">Share of the value's variance that the model explains, at most 1. Missing if all values are equal.</param>
public sealed record NumberScore(string Label, string? Unit, long Rows, double Mae, double Rmse, double? R2)
{
    /// <summary>The label of the errors of good parts that are learned from patches.</summary>
    internal const string Patch = "patch";

    // On fewer rows, and only a part of all, last week's value may win by chance.
    private const int FewestOfWeek = 30;

    // Messages omit null members, and their readers reject a message that lacks a constructor parameter.
    [JsonConstructor]
    internal NumberScore(string label, long rows, double mae, double rmse)
        : this(label, null, rows, mae, rmse, null) { }

    /// <summary>Errors of a baseline that always predicts the mean of the learned rows, or for a class the most frequent answer.</summary>
    public NumberError? Mean { get; init; }

    /// <summary>Errors of a baseline that predicts the newest known value. Missing if the value is known only afterwards.</summary>
    public NumberError? Last { get; init; }

    /// <summary>Compares a forecast with last week's value. Missing if no row of a file has one, and for whole weeks ahead.</summary>
    public WeekScore? LastWeek { get; init; }

    /// <summary>Measured values against predicted ones, in steps of a quarter of a deviation. Only the newest round has it.</summary>
    public ConfusionMatrix? Matrix { get; init; }

    /// <summary>
    /// With <c>predict: classes</c>: the rows that have the class, and those that the model found. The error is the share of wrong answers.
    /// </summary>
    public ClassScore? Class { get; init; }

    /// <summary>With <c>predict: input</c>: the error that 99 % of the scored rows do not exceed.</summary>
    public double? Limit { get; init; }

    /// <summary>With <c>predict: input</c>: the scored rows by their error. Only the newest round has it.</summary>
    public ErrorSpread? Spread { get; init; }

    /// <summary>The mean absolute error with its unit, such as <c>0.31 kW</c>.</summary>
    [JsonIgnore]
    public string Error => Unit is null ? Text(Mae) : $"{Text(Mae)} {Unit}";

    /// <summary>
    /// A warning that a simple prediction is as good, such as <c>power: error 0.31 kW, no better than the last value (0.3)</c>. Null if the
    /// model is better.
    /// </summary>
    [JsonIgnore]
    public string? Doubt =>
        (Simpler(), BetterWeek()) switch
        {
            (var (name, error), null) => $"{Label}: error {Error}, no better than {name} ({Text(error)})",
            (var (name, error), { } week) => $"{Label}: error {Error}, no better than {name} ({Text(error)}) and {week}",
            (null, { } week) => $"{Label}: error {Error}, no better than {week}",
            _ => null,
        };

    /// <summary>True for the errors of good parts that are learned from patches.</summary>
    internal bool IsOfPatches => this is { Label: Patch, Limit: not null };

    /// <summary>A short summary, such as <c>power error 0.31 kW</c>.</summary>
    public override string ToString() => $"{Label} error {Error}";

    // Shows three significant digits, but keeps all digits before the decimal point.
    private static string Text(double error) =>
        error.ToString(
            error switch
            {
                >= 100 => "0",
                >= 10 => "0.0",
                >= 1 => "0.00",
                _ => "G3",
            },
            CultureInfo.InvariantCulture
        );

    private string? BetterWeek() =>
        LastWeek is not { } week || week.ModelMae < week.Mae || week.Rows < Math.Min(Rows, FewestOfWeek) ? null
        : week.Rows == Rows ? $"last week's value ({Text(week.Mae)})"
        : $"last week's value ({Text(week.Mae)} against {Text(week.ModelMae)} on the {week.Rows} rows that have one)";

    // The model is compared with the better of the two baselines.
    private (string Name, double Error)? Simpler()
    {
        var constant = (Class is null ? "the mean" : "the most frequent answer", Mean?.Mae ?? double.PositiveInfinity);
        var best = Last is { } last && !(last.Mae > Mean?.Mae) ? ("the last value", last.Mae) : constant;
        return Mae < best.Item2 ? null : best;
    }
}

/// <summary>Errors of a baseline prediction, in the value's own unit.</summary>
/// <param name="Mae">Mean absolute error.</param>
/// <param name="Rmse">Root mean square error.</param>
public sealed record NumberError(double Mae, double Rmse);
