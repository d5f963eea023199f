using FlameEdge.Data;
using FlameEdge.Data.Csv;
using FlameEdge.Data.Csv.Times;
using FlameEdge.Diagnostics;
using FlameEdge.Models.Description;
using FlameEdge.Planning;
using FlameEdge.Running;
using FlameEdge.Topology;
using FlameEdge.Topology.Reading;

namespace FlameEdge.Cli.CsvRunning.Forecasts;

/// <summary>Chooses what the job of <c>--ahead</c> learns, and from which inputs, if its files have dates.</summary>
internal sealed class Forecast(CsvRequest request, GivenSettings settings, KindCatalog kinds)
{
    private const string Set = $"--set datasets.{JobOutline.Dataset}";

    // In less time, some weekdays occur only once.
    private const int FewestDays = 14;

    /// <summary>The time of <c>--ahead</c>, or else that of a model with a calendar or a change; null for neither.</summary>
    public TimeSpan? Ahead =>
        request.Ahead
        ?? (
            Known is { Ahead: { } seconds } known && (CalendarFeatures.TextOf(known) is not null || known.LearnsChange)
                ? TimeSpan.FromSeconds(seconds)
                : null
        );

    private DataDescription? Known => request.Model?.Described?.Description;

    /// <summary>The job with its time ahead and its inputs.</summary>
    /// <param name="decisions">Gets the lines that explain the choice.</param>
    /// <exception cref="DatasetException">The times that <c>--ahead</c> needs cannot be read.</exception>
    public JobOutline Fit(JobOutline job, List<string> decisions, CancellationToken cancellationToken)
    {
        job = job with { Ahead = Ahead };
        if (GivenSettings.EntryOf(settings.TreeOf(job)) is not { } entry || entry["ahead"] is null)
        {
            return job;
        }

        job = job with { LearnsChange = entry["history"] is SpecScalar { Text: ChangeReader.Week } };
        if (settings.TryRead(job, kinds)?.Datasets.Values.FirstOrDefault()?.Source is not { Ahead: { } ahead } source)
        {
            return job;
        }

        // A learned network keeps its inputs.
        if (Known is { } known)
        {
            return job with
            {
                Calendar = CalendarFeatures.PartsOf(known),
                LearnsChange = known.LearnsChange,
                HasHistory = known.HasHistory,
            };
        }

        // Monitors and C headers need the model that 'calendar=none' gives.
        if (source.NamesCalendar && (source.Calendar.Count == 0 || Ahead is null))
        {
            return job;
        }

        var days = job.Paths.Select(path => ReadingBudget.Within(null, () => DaysOf(path, source), cancellationToken)).ToList();
        if (days.IndexOf(null) is >= 0 and var undated)
        {
            var line = $"The times of {Path.GetFileName(job.Paths[undated])} have no dates, so the model gets no hour and weekday.";
            decisions.AddRange(Ahead is null || source.NamesCalendar ? [] : [line]);
            return job;
        }

        if (Ahead is null)
        {
            decisions.Add($"To learn from the hour and the weekday too, write --ahead {Durations.Text(ahead)} in place of {Set}.ahead");
            return job;
        }

        if (!source.NamesCalendar)
        {
            job = WithCalendar(job, days.SelectMany(static own => own ?? []).Distinct().Count(), decisions);
        }

        // A user's network may have learned the value itself, and a module has no predictor that adds the present value.
        var keepsValue = request.IsBeforeChange || request.Model is not null || job.Model.Kind is "onnx" or "torch" or ModelSpec.OwnKind;
        if (keepsValue || source.Lags.Count == 0 || (entry["learn"] is not null && !source.LearnsChange))
        {
            return job;
        }

        decisions.Add("It learns the change from the present value, so that it can follow a new level.");
        var longest = days.Max(static own => own?.Count ?? 0);
        return new InputChoice(settings, kinds, request.Loader, request.Inputs, decisions).Fit(
            job with
            {
                LearnsChange = true,
            },
            longest,
            cancellationToken
        );
    }

    private static JobOutline WithCalendar(JobOutline job, int days, List<string> decisions)
    {
        var use =
            days < FewestDays
                ? $"The files have fewer than {FewestDays} days, so these may mislead it. To learn without them"
                : "For a monitor or a C header";
        decisions.Add($"The model also gets the hour and the weekday of each row. {use}, add {Set}.calendar=none");
        return job with { Calendar = SourceSpec.CalendarParts };
    }

    // The days on which a file has rows; null if it has no dates.
    private HashSet<double>? DaysOf(string path, SourceSpec source)
    {
        try
        {
            var time = source.Time.Count > 0 ? source.Time : TimeColumns.Of(Read([]), source, partColumn: null).Names;
            var table = Read(time);
            return WrittenClock.Of(table, time, TimeStamps.Of(table, time)) is { } clock
                ? [.. clock.Seconds.Where(double.IsFinite).Select(static seconds => Math.Floor(seconds / TimeSpan.SecondsPerDay))]
                : null;
        }
        catch (DatasetException) when (Ahead is null)
        {
            // The run reports the fault.
            return null;
        }
        catch (DatasetException fault) when (source.Time.Count == 0)
        {
            throw new DatasetException(
                $"{fault.Message}. Here that is {Set}.time=COLUMN, or --set \"datasets.{JobOutline.Dataset}.time=[DATE, TIME]\"",
                fault
            );
        }

        CsvTable Read(IReadOnlyList<string> columns) =>
            request.Loader.TableOf(source, path, new(columns, columns, [], FindNumbers: columns.Count == 0));
    }
}
