using FlameEdge.Collaborative.Boosting;
using FlameEdge.Collaborative.Wire;
using FlameEdge.Diagnostics;

namespace FlameEdge.Collaborative.Messages;

/// <summary>
/// Encodes a verdict. Fields and their bytes: version 1, refusal 1 (255 means in use), label 8, content 8, gain 4, helper (length, name).
/// </summary>
internal static class JudgementMessage
{
    private const byte Version = 1;
    private const byte Accepted = 255;
    private const float MaxGain = 1e9f;

    public static byte[] Write(Verdict verdict) =>
        new WireWriter()
            .Byte(Version)
            .Byte(verdict.Refusal is { } refusal ? (byte)refusal : Accepted)
            .Long(verdict.LabelId)
            .Long(verdict.Content)
            .Number(Math.Clamp(verdict.Gain, -MaxGain, MaxGain))
            .Worker(verdict.Helper)
            .Bytes;

    /// <summary>Reads a verdict that <paramref name="target"/> sent.</summary>
    /// <exception cref="PayloadException">The bytes are not a verdict.</exception>
    public static Verdict Read(ReadOnlySpan<byte> bytes, string target)
    {
        var reader = new WireReader(bytes, "judgement");
        if (reader.Byte() is not Version and var version)
        {
            throw reader.Fault($"version {version} is unknown");
        }

        var refusal = reader.Byte();
        if (refusal != Accepted && refusal > (byte)Refusal.Unreadable)
        {
            throw reader.Fault($"the refusal code {refusal} is unknown");
        }

        var label = reader.Long();
        var content = reader.Long();
        var gain = reader.Number(-MaxGain, MaxGain);
        var helper = reader.Worker();
        reader.End();
        return new Verdict(target, helper, label, content, refusal == Accepted ? null : (Refusal)refusal, gain);
    }
}
