using FlameEdge.Collaborative.Directory;
using FlameEdge.Collaborative.Wire;
using FlameEdge.Diagnostics;

namespace FlameEdge.Collaborative.Messages;

/// <summary>Encodes a request to a directory or to a helper.</summary>
/// <remarks>
/// Fields and their bytes: version 1, number 4, flags 1, input contract 8, lineage 4, averaging 1, budget 4. Three lists follow: wanted
/// classes (label 8, weight 4), counts (label 8, rows 4) and excluded workers (length, name). Flag 1 asks for a whole model. Flag 2 adds
/// <c>Held</c> (8 bytes) to each wanted class. Flag 4 asks for relative specialists. Flag 16 asks ahead, and flag 32 for the offsets
/// of class means.
/// </remarks>
internal static class RequestMessage
{
    /// <summary>The maximum number of classes in one request.</summary>
    public const int MaxWanted = 64;

    private const byte Version = 1;
    private const int WholeModel = 1;
    private const int WithHeld = 2;
    private const int Relative = 4;
    private const int Ahead = 16;
    private const int WithOffsets = 32;
    private const int MaxExcluded = 64;
    private const int LeastBudget = 64;
    private const int MaxBudget = 1 << 20;

    public static byte[] Write(KnowledgeRequest request) =>
        new WireWriter()
            .Byte(Version)
            .Int(request.Number)
            .Byte(
                (byte)(
                    (request.WantsModel ? WholeModel : 0)
                    | (Holds(request) ? WithHeld : 0)
                    | (request.IsRelative ? Relative : 0)
                    | (request.IsAhead ? Ahead : 0)
                    | (request.TakesOffsets ? WithOffsets : 0)
                )
            )
            .Long(request.InputContract)
            .Int(request.Lineage)
            .Byte((byte)request.AveragingFactor)
            .Int((uint)request.BudgetBytes)
            .Items(
                [.. request.Classes.Take(MaxWanted)],
                Holds(request)
                    ? static (writer, demand) => writer.Long(demand.LabelId).Number(demand.Weight).Long(demand.Held)
                    : static (writer, demand) => writer.Long(demand.LabelId).Number(demand.Weight)
            )
            .Items(request.Counts, static (writer, count) => writer.Long(count.Key).Int((uint)Math.Min(count.Value, uint.MaxValue)))
            .Items([.. request.Excluded.TakeLast(MaxExcluded)], static (writer, worker) => writer.Worker(worker))
            .Bytes;

    /// <summary>The request that <paramref name="target"/> sent.</summary>
    /// <exception cref="PayloadException">The bytes are no request.</exception>
    public static KnowledgeRequest Read(ReadOnlySpan<byte> bytes, string target)
    {
        var reader = new WireReader(bytes, "request for knowledge");
        if (reader.Byte() is not Version and var version)
        {
            throw reader.Fault($"version {version} is unknown");
        }

        var number = reader.Int();
        var flags = reader.Byte();
        var contract = reader.Long();
        var lineage = reader.Int();
        var factor = reader.Byte();
        var budget = reader.Int();
        if (factor is 0 or > 64 || budget is < LeastBudget or > MaxBudget)
        {
            throw reader.Fault($"the averaging factor {factor} or the budget of {budget} bytes is out of range");
        }

        var holds = (flags & WithHeld) != 0;
        var classes = new ClassDemand[reader.Count(MaxWanted, holds ? 20 : 12)];
        foreach (ref var demand in classes.AsSpan())
        {
            demand = new ClassDemand(reader.Long(), reader.Number(1e-6f, 1e9f)) { Held = holds ? reader.Long() : 0 };
        }

        var counts = new Dictionary<ulong, double>();
        for (var left = reader.Count(RecordMessage.MaxClasses, 12); left > 0; left--)
        {
            counts[reader.Long()] = reader.Int();
        }

        var excluded = new string[reader.Count(MaxExcluded, 2)];
        foreach (ref var worker in excluded.AsSpan())
        {
            worker = reader.Worker();
        }

        reader.End();
        var wantsModel = (flags & WholeModel) != 0;
        return classes.Length > 0 && classes.DistinctBy(demand => demand.LabelId).Count() == classes.Length
            ? new()
            {
                Number = number,
                Target = target,
                Classes = classes,
                WantsModel = wantsModel,
                IsRelative = (flags & Relative) != 0 && !wantsModel,
                IsAhead = (flags & Ahead) != 0,
                TakesOffsets = (flags & WithOffsets) != 0,
                Counts = counts,
                InputContract = contract,
                Lineage = lineage,
                AveragingFactor = factor,
                BudgetBytes = (int)budget,
                Excluded = excluded,
            }
            : throw reader.Fault("it asks for nothing, or for a class twice");
    }

    private static bool Holds(KnowledgeRequest request) => request.Classes.Any(demand => demand.Held != 0);
}
