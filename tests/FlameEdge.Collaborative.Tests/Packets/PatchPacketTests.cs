using CsCheck;
using FlameEdge.Collaborative.Networks;
using FlameEdge.Collaborative.Packets;
using FlameEdge.Diagnostics;
using FlameEdge.Parameters;
using FlameEdge.Testing;

namespace FlameEdge.Tests.Collaborative.Packets;

public sealed class PatchPacketTests
{
    private static readonly byte[] s_packet = PacketWriter.Write(PacketSamples.Patched);

    private static readonly ParameterLayout s_layout = ParameterLayout
        .Of([
            ("weight", [100, 3], ParameterKind.Trainable),
            ("bias", [4], ParameterKind.Trainable),
            ("mean", [1], ParameterKind.Buffer),
            ("variance", [1], ParameterKind.Buffer),
        ])
        .WithVariances(static name => name == "variance");

    private static Patch Patch => PacketReader.Read(s_packet).Knowledge!.Patch!;

    [Fact]
    public void A_patch_adds_its_changes_and_replaces_the_statistics()
    {
        var parameters = Enumerable.Repeat(1f, 306).ToArray();

        Patch.ApplyTo(s_layout, parameters);

        Assert.Equal(4, s_packet[2]);
        Assert.Equal(2, Patch.Divisor);
        Assert.Equal([4, -8], Patch.Centres.Steps);
        Assert.Equal([(2, 2.5f), (299, -1), (304, 0.25f), (305, 70_000)], parameters.Index().Where(static pair => pair.Item != 1));
    }

    [Fact]
    public void Other_tensors_and_a_negative_variance_do_not_fit()
    {
        Assert.True(Patch.Fits(s_layout));
        Assert.False((Patch with { Changes = [.. Patch.Changes.Reverse()] }).Fits(s_layout));
        Assert.False((Patch with { Statistics = [1] }).Fits(s_layout));
        Assert.False((Patch with { Statistics = [1, -1] }).Fits(s_layout));
    }

    [Fact]
    public void Values_that_are_not_finite_or_do_not_fit_and_deeper_heads_are_refused()
    {
        KnowledgePacket[] packets =
        [
            PacketSamples.Patched with
            {
                Patch = Patch with { Divisor = 0 },
            },
            PacketSamples.Patched with
            {
                Patch = Patch with { Centres = Patch.Centres with { Length = 4 } },
            },
            PacketSamples.Patched with
            {
                Patch = Patch with { Statistics = [float.NaN, 1] },
            },
            PacketSamples.Patched with
            {
                Classes = [ClassKnowledge.OfScattered(5, DenseNetwork.Drawn(1, [3, 2, 1]))],
            },
        ];

        Assert.All(packets, static packet => Assert.Throws<PayloadException>(() => PacketReader.Read(PacketWriter.Write(packet))));
    }

    [Fact]
    public void A_changed_packet_is_refused_or_gives_finite_parameters() =>
        Gen.Select(Gen.Int[4, s_packet.Length - 5], Gen.Byte)
            .Array[1, 3]
            .Seeded()
            .Sample(
                static changes =>
                {
                    var body = s_packet[..^4];
                    Array.ForEach(changes, change => body[change.Item1] = change.Item2);
                    var parameters = new float[s_layout.Length];
                    try
                    {
                        if (PacketReader.Read(PacketSamples.Sealed(body)).Knowledge!.Patch is { } patch && patch.Fits(s_layout))
                        {
                            patch.ApplyTo(s_layout, parameters);
                        }
                    }
                    catch (PayloadException)
                    {
                        return;
                    }

                    Assert.All(parameters, static value => Assert.True(float.IsFinite(value)));
                },
                iter: 1000
            );
}
