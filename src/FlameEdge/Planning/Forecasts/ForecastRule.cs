using FlameEdge.Data.Csv;
using FlameEdge.Data.Csv.Times;
using FlameEdge.Diagnostics;
using FlameEdge.JobFile.Reading;
using FlameEdge.Models.Description;
using FlameEdge.Planning.Profiling;
using FlameEdge.Topology;

namespace FlameEdge.Planning.Forecasts;

/// <summary>Chooses what a forecast learns, and from which inputs, if its tables have dates.</summary>
internal sealed class ForecastRule : IPlanRule
{
    // In less time, some weekdays occur only once.
    private const int FewestDays = 14;

    /// <summary>The request's time ahead, or else that of a model with a calendar or a change; null for neither.</summary>
    public static TimeSpan? AheadOf(PlanRequest request) =>
        request.Ahead
        ?? (
            request.ModelFile?.Described?.Description is { Ahead: { } seconds } known
            && (CalendarFeatures.TextOf(known) is not null || known.LearnsChange)
                ? TimeSpan.FromSeconds(seconds)
                : null
        );

    public void Apply(PlanDraft draft, DataProfile data, CancellationToken cancellationToken)
    {
        if (DatasetEntry.Of(draft.Settings.TreeOf(draft.Outline)) is { } entry && entry["ahead"] is not null)
        {
            draft.Outline = Fit(draft, entry, data, cancellationToken);
        }

        if (draft.Outline.Ahead is not null)
        {
            draft.Request.Loader.Release(keepsFiles: true); // The rows of the trials would stay beside those of the run.
        }
    }

    private static JobOutline Fit(PlanDraft draft, SpecMapping entry, DataProfile data, CancellationToken cancellationToken)
    {
        var (job, request, decisions) = (draft.Outline, draft.Request, draft.Decisions);
        job = job with { LearnsChange = entry["history"] is SpecScalar { Text: ChangeReader.Week } };
        if (draft.Settings.TryRead(job)?.Datasets.Values.FirstOrDefault()?.Source is not { Ahead: { } ahead } source)
        {
            return job;
        }

        // A learned network keeps its inputs.
        if (request.ModelFile?.Described?.Description is { } known)
        {
            return job with
            {
                Calendar = CalendarFeatures.PartsOf(known),
                LearnsChange = known.LearnsChange,
                HasHistory = known.HasHistory,
            };
        }

        // Monitors and C headers need the model that 'calendar=none' gives.
        if (source.NamesCalendar && (source.Calendar.Count == 0 || job.Ahead is null))
        {
            return job;
        }

        var days = data.Tables.Select(table => data.Reader.Within(() => DaysOf(table, source, draft))).ToList();
        if (days.IndexOf(null) is >= 0 and var undated)
        {
            var line = $"The times of {Path.GetFileName(data.Tables[undated].Path)} have no dates, so the model gets no hour and weekday.";
            decisions.AddRange(job.Ahead is null || source.NamesCalendar ? [] : [new(line)]);
            return job;
        }

        if (job.Ahead is null)
        {
            decisions.Add(new("To learn from the hour and the weekday too, ", Setting.OfDataset("ahead", Durations.Text(ahead))));
            return job;
        }

        if (!source.NamesCalendar)
        {
            job = WithCalendar(job, days.SelectMany(static own => own ?? []).Distinct().Count(), decisions);
        }

        // A user's network may have learned the value itself, and a module has no predictor that adds the present value.
        var keepsValue = request.ModelFile is not null || job.Model.Kind is "onnx" or "torch" or ModelSpec.OwnKind;
        if (keepsValue || source.Lags.Count == 0 || (entry["learn"] is not null && !source.LearnsChange))
        {
            return job;
        }

        decisions.Add(new("It learns the change from the present value, so that it can follow a new level."));
        var longest = days.Max(static own => own?.Count ?? 0);
        return new InputChoice(draft.Settings, request.Loader, decisions).Fit(job with { LearnsChange = true }, longest, cancellationToken);
    }

    private static JobOutline WithCalendar(JobOutline job, int days, List<Decision> decisions)
    {
        var use =
            days < FewestDays
                ? $"The files have fewer than {FewestDays} days, so these may mislead it. To learn without them"
                : "For a monitor or a C header";
        decisions.Add(new($"The model also gets the hour and the weekday of each row. {use}, ", Setting.OfDataset("calendar", "none")));
        return job with { Calendar = SourceSpec.CalendarParts };
    }

    // The days on which a file has rows; null if it has no dates.
    private static HashSet<double>? DaysOf(SourceTable file, SourceSpec source, PlanDraft draft)
    {
        try
        {
            var time = source.Time.Count > 0 ? source.Time : TimeColumns.Of(Read([]), source, partColumn: null).Names;
            var table = Read(time);
            return WrittenClock.Of(table, time, TimeStamps.Of(table, time)) is { } clock
                ? [.. clock.Seconds.Where(double.IsFinite).Select(static seconds => Math.Floor(seconds / TimeSpan.SecondsPerDay))]
                : null;
        }
        catch (DatasetException) when (draft.Outline.Ahead is null)
        {
            // The run reports the fault.
            return null;
        }
        catch (DatasetException fault) when (source.Time.Count == 0)
        {
            throw new DatasetException($"{fault.Message}. Here that is {draft.Request.Remedies.NameOf(RequestPart.TimeColumn)}", fault);
        }

        CsvTable Read(IReadOnlyList<string> columns) =>
            draft.Request.Loader.TableOf(file.Source, file.Path, new(columns, columns, [], FindNumbers: columns.Count == 0));
    }
}
