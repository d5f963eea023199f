using FlameEdge.Collaborative.Directory;
using FlameEdge.Collaborative.Wire;
using FlameEdge.Diagnostics;

namespace FlameEdge.Collaborative.Messages;

/// <summary>Encodes a site's record.</summary>
/// <remarks>
/// Fields and their bytes: version 1, flags 1, model hash 8, lineage 4, input contract 8, batches 4, link 1, class count 1, and 10 for each
/// class. Flag 1 means willing to help. Flag 2 means that the site has relative specialists, and flag 4 that it has ended.
/// </remarks>
internal static class RecordMessage
{
    /// <summary>The maximum number of classes of a site in a job.</summary>
    public const int MaxClasses = 255;

    private const byte Version = 1;
    private const int Willing = 1;
    private const int HasRelative = 2;
    private const int Final = 4;

    public static byte[] Write(SiteRecord record) =>
        new WireWriter()
            .Byte(Version)
            .Byte((byte)((record.IsWilling ? Willing : 0) | (record.HasRelative ? HasRelative : 0) | (record.IsFinal ? Final : 0)))
            .Long(record.ModelHash)
            .Int(record.Lineage)
            .Long(record.InputContract)
            .Int((uint)Math.Min(record.Batches, uint.MaxValue))
            .Byte((byte)Math.Round(255 * Math.Clamp(record.Link, 0, 1)))
            .Items(record.Classes, static (writer, known) => writer.Long(known.LabelId).Byte(known.CountStep).Byte(known.RecallStep))
            .Bytes;

    /// <summary>Reads the record that <paramref name="site"/> sent. The site's name comes from the channel, not from the message.</summary>
    /// <exception cref="PayloadException">The bytes are not a record.</exception>
    public static SiteRecord Read(ReadOnlySpan<byte> bytes, string site, long incarnation)
    {
        var reader = new WireReader(bytes, "record of a site");
        if (reader.Byte() is not Version and var version)
        {
            throw reader.Fault($"version {version} is unknown");
        }

        var flags = reader.Byte();
        var model = reader.Long();
        var lineage = reader.Int();
        var contract = reader.Long();
        var batches = reader.Int();
        var link = reader.Byte();
        var classes = new ClassRecord[reader.Count(MaxClasses, 10)];
        foreach (ref var known in classes.AsSpan())
        {
            known = new ClassRecord(reader.Long(), reader.Byte(), reader.Byte());
        }

        reader.End();
        return classes.DistinctBy(known => known.LabelId).Count() == classes.Length
            ? new()
            {
                Site = site,
                Incarnation = (ulong)incarnation,
                ModelHash = model,
                Lineage = lineage,
                InputContract = contract,
                Batches = batches,
                Link = link / 255.0,
                IsWilling = (flags & Willing) != 0,
                HasRelative = (flags & HasRelative) != 0,
                IsFinal = (flags & Final) != 0,
                Classes = classes,
            }
            : throw reader.Fault("a class occurs twice");
    }
}
