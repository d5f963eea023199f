using System.Buffers;
using System.Buffers.Binary;
using FlameEdge.Channels;
using FlameEdge.Mqtt.Sensors;
using MQTTnet;

namespace FlameEdge.Mqtt.Tests.Sensors;

/// <summary>When the packets of a lasting session are acknowledged, and which are copies.</summary>
public sealed class PacketReceiptTests
{
    private readonly List<Receipt> _delivered = [];

    [Fact]
    public void A_held_packet_holds_back_the_acknowledgements_of_all_later_ones()
    {
        var receipts = Next(null, 7, 8, 9);
        _delivered[0].Release();
        _delivered[2].Release();

        Assert.Equal([7], Acknowledged(receipts));
        _delivered[1].Release();
        Assert.Equal([8, 9], Acknowledged(receipts));
    }

    [Fact]
    public void A_packet_that_comes_again_after_a_cut_is_read_once_and_acknowledged_when_the_first_is_done()
    {
        var first = Next(null, 7, 8);
        _delivered[0].Release();
        Acknowledged(first);

        var second = Next(Next(first));
        Take(second, isAgain: true, 7, 8, 9);

        Assert.Equal([false, false, true], _delivered.Select(static receipt => receipt.IsRedelivered));
        Assert.Equal([7], Acknowledged(second));
    }

    [Fact]
    public void Equal_readings_are_no_copies()
    {
        Next(Next(null, 7, 8), 9, 7);

        Assert.Equal(4, _delivered.Count);
    }

    [Fact]
    public void A_broker_that_counts_from_1_on_each_connection_loses_no_packet()
    {
        Take(Next(Next(null, 1, 2)), isAgain: true, 1, 2);

        Assert.Equal(4, _delivered.Count);
        Assert.DoesNotContain(_delivered, static receipt => receipt.IsRedelivered);
    }

    [Fact]
    public void The_answer_to_a_ping_confirms_only_the_acknowledgements_before_it()
    {
        var receipts = Next(null, 7, 8);
        _delivered[0].Release();
        Acknowledged(receipts);
        receipts.NotePing();
        _delivered[1].Release();
        Acknowledged(receipts);

        receipts.NoteAnswer();

        Assert.Equal([true, false], _delivered.Select(static receipt => receipt.IsConfirmed));
    }

    private static void Take(PacketReceipts receipts, bool isAgain, params ushort[] numbers)
    {
        foreach (var number in numbers)
        {
            receipts.Take(new MqttApplicationMessage { Topic = "cellar", PayloadSegment = "leak"u8.ToArray() }, number, isAgain);
        }
    }

    private static List<int> Acknowledged(PacketReceipts receipts)
    {
        var packets = new ArrayBufferWriter<byte>();
        receipts.WriteDue(packets);
        return
        [
            .. packets.WrittenSpan.ToArray().Chunk(4).Select(static packet => (int)BinaryPrimitives.ReadUInt16BigEndian(packet.AsSpan(2))),
        ];
    }

    private PacketReceipts Next(PacketReceipts? last, params ushort[] numbers)
    {
        var receipts = new PacketReceipts(Hold, static () => { });
        if (last is not null)
        {
            receipts.Follow(last);
        }

        Take(receipts, isAgain: false, numbers);
        return receipts;
    }

    private void Hold(MqttApplicationMessage message, Receipt receipt)
    {
        receipt.Hold();
        _delivered.Add(receipt);
    }
}
