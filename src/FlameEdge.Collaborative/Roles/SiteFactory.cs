using FlameEdge.Collaborative.Boosting;
using FlameEdge.Collaborative.Networks;
using FlameEdge.Collaborative.Regression;
using FlameEdge.Collaborative.Stored;
using FlameEdge.Collaborative.Streams;
using FlameEdge.Diagnostics;
using FlameEdge.Models;
using FlameEdge.Tasklets;
using FlameEdge.Topology;

namespace FlameEdge.Collaborative.Roles;

/// <summary>Creates the parts of a job's site: its rows, name, seed, settings and network.</summary>
internal static class SiteFactory
{
    /// <summary>Opens the job's stored stream, or this worker's dataset.</summary>
    /// <exception cref="TopologyException">The worker has neither.</exception>
    public static async Task<IBatchSource> OpenAsync(RoleContext context, CancellationToken cancellationToken)
    {
        var job = context.Job;
        if (job.Canoe.Stream is { } stream)
        {
            return StoredSites.Open(
                job.Canoe.Folder,
                stream,
                job.Canoe.StreamData ?? Path.GetDirectoryName(stream)!,
                StoredSites.NumberOf(context.Worker.Id)
            ); // The path names a file, so its folder is not null.
        }

        var dataset = context.Worker.Dataset
            ?? throw new TopologyException(
                $"{context.Worker.Id} has no rows: set isDataConsumer on role '{context.Worker.Role}', or name a stored stream under canoe"
            );
        var rows = await context.LoadAsync(dataset, cancellationToken);
        var test =
            job.Evaluation is { } evaluation && job.Canoe.ScoreEvery > 0 ? await context.LoadAsync(evaluation, cancellationToken) : null;
        var isByClass = context.Description?.Format is SampleFormats.Pictures or SampleFormats.Sound;
        return job.Canoe.Value is { } value
            ? new ValueBatches(rows, test, value, job)
            : new DatasetBatches(rows, test, job, isByClass ? Seeds.Derive(job.Seed, context.Worker.Id.Value, 1) : null);
    }

    /// <summary>
    /// Returns the site's setup. A stored stream provides the seed, so that a run over a broker draws the same numbers as a run in memory.
    /// </summary>
    public static SiteSetup SetupOf(RoleContext context, IBatchSource source, ISiteModel model) =>
        new()
        {
            Name = context.Worker.Id.Value,
            Classes = source.Classes,
            SampleShape = source.SampleShape,
            Inputs = (context.Job.Canoe.Inputs ?? (source as StoredBatches)?.Dataset ?? context.Job.Name.Value) + StartOf(model),
            Seed = (source as StoredBatches)?.Seed ?? Seeds.Derive(context.Job.Seed, context.Worker.Id.Value, 0),
            Floor = context.Floor,
        };

    /// <summary>Returns the packets to send if a share of them is bad; null for an honest site.</summary>
    public static StoredOffers? OffersOf(RoleContext context, IBatchSource source) =>
        context.Job.Canoe.Offers is { } share ? (source as StoredBatches)?.Offers(share) : null;

    /// <summary>Returns the job's settings, with a stored stream's own values for replay.</summary>
    public static CanoeSettings SettingsOf(RoleContext context, IBatchSource source) =>
        source is StoredBatches stored
            ? stored.Settings(CanoeTerms.SettingsOf(context.Job.Canoe))
            : CanoeTerms.SettingsOf(context.Job.Canoe);

    /// <summary>Creates the site, for classes or for regions of a value. The site does not dispose its network.</summary>
    public static ISite SiteOf(RoleContext context, IBatchSource source, ISiteModel model) =>
        source is ValueBatches values
            ? new RegionSite(SetupOf(context, source, model), values.Regions, model, SettingsOf(context, source), context.Time)
            : new Site(
                SetupOf(context, source, model),
                model,
                model is OwnNetwork ? CanoeTerms.SettingsForPatches(context.Job.Canoe) : SettingsOf(context, source),
                context.Time
            );

    /// <summary>Creates the site's network, as the stored stream or the job describes it.</summary>
    public static ISiteModel ModelOf(RoleContext context, IBatchSource source) =>
        source is StoredBatches stored ? stored.Model() : SiteModels.Open(context, source);

    // A patch fits only a network with the same start, so the directory must not offer the others.
    private static string StartOf(ISiteModel untrained) =>
        untrained is OwnNetwork own
            ? $"|{new Lineage(own).Id:x8}|{own.FileHash:x16}|{own.Layout.Signature}|{string.Join(',', own.FrontEnd.Shape)}"
            : string.Empty;
}
