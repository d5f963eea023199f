using System.Runtime.InteropServices;
using System.Text.Json;
using FlameEdge.Control.Content;
using FlameEdge.Control.Fleet;
using FlameEdge.Control.Jobs.Controlling;
using FlameEdge.Control.Jobs.Life;
using FlameEdge.Control.Jobs.Members;
using FlameEdge.Control.Jobs.Posting;
using FlameEdge.Control.Jobs.Results;
using FlameEdge.State;

namespace FlameEdge.Control.Jobs.Storing;

/// <summary>Stores what has changed in a job's record. Its large parts are content, which the record names by hash.</summary>
/// <remarks>Content is written before the record and deleted after it, so a kill leaves the old or the new record whole.</remarks>
internal sealed class StoredJob
{
    // A longer text is stored separately. The record changes with every round, but a text that lists thousands of datasets does not.
    private const int LongestText = 64 << 10;
    private static readonly JsonElement s_noText = JsonElement.Parse("{}");

    private readonly PagedList<WorkerRecord> _workers = new(
        ControllerJson.Default.ListWorkerRecord,
        static worker => worker.Id,
        static worker => worker.Copy(),
        WorkerRecord.AreStoredAlike
    );

    private readonly PagedList<JoinedDataset> _joined = new(
        ControllerJson.Default.ListJoinedDataset,
        static dataset => dataset.Id,
        static dataset => dataset,
        static (a, b) => a == b
    );

    private (string Hash, byte[] Content)? _text;
    private byte[] _stored = [];

    /// <summary>Opens a stored job of any version; null if the JSON is no record.</summary>
    /// <exception cref="InvalidDataException">A part of the record is missing or cannot be read.</exception>
    public static JobLife? Open(byte[] json, IReadOnlyDictionary<string, byte[]>? pages, ControllerOptions options)
    {
        if (FleetJson.ReadStored(json, ControllerJson.Default.JobRecord) is not { } record)
        {
            return null;
        }

        PageReading.Fill(record, pages);
        var life = new JobLife(record, options);
        if (record.Serial == 0)
        {
            record.Serial = 1;
            var former = FleetJson.ReadStored(json, ControllerJson.Default.FormerModels)
                ?? throw new InvalidDataException($"the models of job '{record.Job}' cannot be read");
            new ModelMigration(life, former).Apply();
        }

        // Damage shows here, where it is reported as such, and not in the first review.
        _ = JobNotes.Summary(life);
        return life;
    }

    /// <summary>Adds the writes that the record needs.</summary>
    public void Store(JobRecord record, Effects effects)
    {
        VersionNotes.Store(record, effects);
        var before = record.Pages?.Hashes() ?? [];
        var pages = new JobPages(
            _workers.Store(record.Workers, effects),
            _joined.Store(record.Joined, effects),
            StoreText(record, effects)
        );
        record.Pages = pages.Hashes().Any() ? pages : null;
        effects.HasWaste |= !before.SequenceEqual(pages.Hashes(), StringComparer.Ordinal);

        var head = record.Copy();
        if (pages.Workers.Count > 0)
        {
            head.Workers = [];
        }

        if (pages.Joined.Count > 0)
        {
            head.Joined = [];
        }

        if (pages.Text is not null)
        {
            head.Text = s_noText;
        }

        var json = FleetJson.Write(head, ControllerJson.Default.JobRecord);
        if (!json.AsSpan().SequenceEqual(_stored))
        {
            _stored = json;
            effects.Changes.Add(new StateChange(ControllerCore.Jobs, record.Job, json, IsManifest: true));
        }
    }

    private string? StoreText(JobRecord record, Effects effects)
    {
        var text = JsonMarshal.GetRawUtf8Value(record.Text);
        if (text.Length <= LongestText)
        {
            _text = null;
        }
        else if (!text.SequenceEqual(_text?.Content))
        {
            var content = text.ToArray();
            _text = (ContentExchange.HashOf(content), content);
            effects.Content.Add(_text.Value);
        }

        return _text?.Hash;
    }
}
