using FlameEdge.Channels;
using FlameEdge.Collaborative;
using FlameEdge.Collaborative.Directory;
using FlameEdge.Collaborative.Messages;
using FlameEdge.Models;
using FlameEdge.Testing;

namespace FlameEdge.Tests.Collaborative.Roles;

/// <summary>The job and the rows of sites without a pace, whose patience is a day.</summary>
internal static class PatientSites
{
    public static string Job(int sites, bool hasDirectory, string more = "")
    {
        var datasets = string.Join(", ", Enumerable.Range(0, sites).Select(static site => $"\"rows-{site}\""));
        return CanoeJobs.OfCorners("corners", "memory", datasets, more, hasDirectory).Replace("20s", "24h", StringComparison.Ordinal);
    }

    public static Dataset Stretches(params (int Label, int Batches)[] stretches)
    {
        var random = new PortableRandom((ulong)stretches.Length);
        int[] labels = [.. stretches.SelectMany(static stretch => Enumerable.Repeat(stretch.Label, 16 * stretch.Batches))];
        return new("rows", [2], 3, labels.SelectMany(label => Corners.Row(label, random)).ToArray(), labels);
    }

    // Announces perfect knowledge of the fault, and returns the channel on which the request arrives.
    public static async Task<IChannel> OfferHelpAsync(ScriptedSite helper, bool hasDirectory, bool hasEnded = false)
    {
        var setup = new SiteSetup
        {
            Name = "site_2",
            Classes = ["c2"],
            SampleShape = [2],
            Inputs = "corners",
        };
        var record = new SiteRecord
        {
            Site = setup.Name,
            ModelHash = 1,
            Lineage = 1,
            InputContract = setup.InputContract,
            Batches = 200,
            IsFinal = hasEnded,
            Classes = [ClassRecord.Of(SiteSetup.LabelId("c2"), 500, 1)],
        };
        var packets = await helper.JoinAsync("packet", "site");
        var metadata = await helper.JoinAsync("metadata", hasDirectory ? "directory" : "site");
        await ScriptedSite.SendAsync(
            metadata,
            hasDirectory ? "directory_0" : "site_0",
            MessageKind.Record,
            RecordMessage.Write(record).ToArray()
        );
        return packets;
    }
}
