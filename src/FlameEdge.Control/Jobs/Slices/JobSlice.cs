using System.Collections.ObjectModel;
using FlameEdge.Control.Fleet;
using FlameEdge.Diagnostics;
using FlameEdge.Topology;

namespace FlameEdge.Control.Jobs.Slices;

/// <summary>The member <c>slice</c> of a job's document: the workers that one agent must know.</summary>
/// <param name="Parts">The workers, in the order of the plan.</param>
internal sealed record JobSlice(List<SlicePart> Parts)
{
    private const int Name = 0;
    private const int Agent = 1;
    private const int Dataset = 2;
    private const int NameOnDevice = 3;

    /// <summary>The job's quorum, if it is a number of workers.</summary>
    public int? Quorum { get; init; }

    /// <summary>The slice in a job's document. Returns null for a whole document.</summary>
    /// <exception cref="TopologyException">The slice is malformed.</exception>
    public static JobSlice? In(ReadOnlySpan<byte> document) =>
        FleetJson.Read(document, SliceJson.Default.SlicedDocument) is { } read && read.Slice?.IsValid() != false
            ? read.Slice
            : throw new TopologyException("the slice in the job's document cannot be read; give agent and controller the same release");

    /// <summary>The document with the slice's workers.</summary>
    public JobDocument AddTo(JobDocument document) =>
        document with
        {
            Workers =
            [
                .. from part in Parts
                from worker in part.Workers
                select new PlacedWorker(worker[Name], worker[Agent], worker.ElementAtOrDefault(Dataset), part.Groups, Attempt: 0),
            ],
            OnBoard = Parts
                .SelectMany(static part => part.Workers)
                .Where(static worker => worker.Length > NameOnDevice)
                .DistinctBy(static worker => worker[Dataset], StringComparer.Ordinal)
                .ToDictionary(static worker => worker[Dataset], static worker => worker[NameOnDevice], StringComparer.Ordinal),
        };

    /// <summary>The job of the document's text, with the slice's datasets and quorum.</summary>
    /// <exception cref="TopologyException">The text lacks a dataset that the slice refers to.</exception>
    public JobSpec AddTo(JobSpec job)
    {
        var datasets = job.Datasets.ToDictionary();
        foreach (var part in Parts)
        {
            if (part.Like is not { } name)
            {
                continue;
            }

            var like = job.Datasets.GetValueOrDefault(new(name))
                ?? throw new TopologyException($"the slice of job '{job.Name}' refers to the dataset '{name}', which its text lacks");
            foreach (var id in part.Workers.Select(static worker => new DatasetId(worker[Dataset])))
            {
                datasets[id] = like with { Id = id, Labels = ReadOnlyDictionary<string, string>.Empty };
            }
        }

        return job with
        {
            Datasets = datasets,
            Rounds = job.Rounds with { Quorum = Quorum },
        };
    }

    private bool IsValid() =>
        Quorum is null or > 0
        && Parts.TrueForAll(static part =>
            part.Workers.TrueForAll(worker =>
                worker.Length > (part.Like is null ? Agent : Dataset) && worker.Skip(Dataset).All(SafeName.IsSafe)
            )
        );
}
