using FlameEdge.Collaborative.Boosting;
using FlameEdge.Collaborative.Directory;
using FlameEdge.Collaborative.Messages;
using FlameEdge.Collaborative.Packets;
using FlameEdge.Diagnostics;
using FlameEdge.Fuzzing.Running;
using FlameEdge.Tests.Collaborative.Packets;

namespace FlameEdge.Fuzzing.Targets;

/// <summary>The packets and messages of Canoe.</summary>
internal static class CanoeParsers
{
    private const string Site = "site_1";
    private const int Steps = 2;

    public static Parser[] All()
    {
        var sites = new Lazy<CanoeSites>(static () => new());
        var record = new SiteRecord
        {
            Site = Site,
            Incarnation = 1,
            ModelHash = 2,
            Lineage = 3,
            InputContract = 4,
            Batches = 5,
            Classes = [ClassRecord.Of(1, 40, 0.5)],
        };
        var request = new KnowledgeRequest
        {
            Number = 1,
            Target = Site,
            Classes = [new(1, 3), new(2, 1) { Held = 3 }],
            Counts = new Dictionary<ulong, double> { [1] = 3 },
            InputContract = 4,
            Lineage = 3,
            BudgetBytes = 4096,
            Excluded = ["site_2"],
        };
        return
        [
            new(
                "knowledge packet",
                "Collaborative.Packets.PacketReader Collaborative.Packets.PacketSignature",
                () =>
                    Unsealed([
                        .. new[] { "channels", "scattered", "refresh", "signed", "model" }.Select(PacketSamples.Bytes),
                        PacketWriter.Write(PacketSamples.Patched),
                        .. sites.Value.Answers,
                    ]),
                input => Restore(PacketSamples.Sealed(input)),
                typeof(PayloadException)
            )
            {
                Share = 8,
            },
            new(
                "packet that a site judges",
                "Collaborative.Boosting Collaborative.ModelIntake Collaborative.RefreshIntake",
                () => Unsealed(sites.Value.Answers),
                input => sites.Value.Deliver(PacketSamples.Sealed(input), Steps),
                typeof(PayloadException)
            )
            {
                Share = 8,
            },
            new(
                "packet that a site borrows ahead",
                "Collaborative.Boosting Collaborative.AheadHelp",
                () => Unsealed([sites.Value.Answers[^1]]),
                input => sites.Value.BorrowAhead(PacketSamples.Sealed(input)),
                typeof(PayloadException)
            )
            {
                Share = 8,
            },
            Of("record of a site", "Record", RecordMessage.Write(record), input => RecordMessage.Read(input, Site, 1)),
            Of("request for knowledge", "Request", RequestMessage.Write(request), input => RequestMessage.Read(input, Site)),
            Of("ranking of helpers", "Ranking", RankingMessage.Write(1, [new(Site, [1, 2], 0.5)]), input => RankingMessage.Read(input)),
            Of("judgement", "Judgement", JudgementMessage.Write(new(Site, "site_2", 1, 2, Refusal.Harmful, -1)), input =>
                JudgementMessage.Read(input, Site)
            ),
            Of("request for a model", "Wish", WishMessage.Write(1, new(new(new sbyte[] { 1, -1 }), 1)), input =>
                WishMessage.Read(input, 2)
            ),
            Of("list of classes", "Classes", ClassesMessage.Write(["bearing", "Öl"]), input => ClassesMessage.Read(input)),
            Of(
                "list of corrections",
                "Corrections",
                CorrectionsMessage.Write(new(new([new("a1", 7, "baering", "bearing")]), new Dictionary<string, uint> { ["leak"] = 2 })),
                input => CorrectionsMessage.Read(new(input))
            ),
        ];
    }

    private static Parser Of(string name, string type, byte[] seed, Action<byte[]> read) =>
        new(name, $"Collaborative.Messages.{type}Message Collaborative.Wire.WireReader", () => [seed], read, typeof(PayloadException));

    private static IEnumerable<byte[]> Unsealed(IEnumerable<byte[]> packets) =>
        packets.Select(static packet => PacketSignature.Content(packet).ToArray());

    private static void Restore(byte[] packet)
    {
        var (knowledge, model, _) = PacketReader.Read(packet);
        PacketSignature.Detach(packet);
        model?.Restore();
        foreach (var known in knowledge?.Classes ?? [])
        {
            known.RestoreFront();
            _ = known.Value is null ? known.Restore() : known.RestoreRegion();
        }
    }
}
