"""A slow line to an MQTT broker on loopback, which can lose whole packets of models and updates.

It acknowledges a packet that it loses, so only the transfer code of FlameEdge can repair the loss.
It prints "listening" when it is ready, and "lost model:3" for each loss. docs/protocol.md has the header of a packet.
"""

import argparse
import asyncio
import contextlib
import struct
import time

PUBLISH, PUBACK = 3, 4
PACKET_START = b"FECH\x01"
HEADER_BYTES, ROUND_OFFSET = 96, 44
WHOLE, CHUNK = 1, 3
MESSAGE_NAMES = {1: "model", 2: "update"}
SLICES_A_SECOND = 20


class Direction:
    """One direction of the line. All connections share its rate."""

    def __init__(self, rate: int) -> None:
        self.rate = rate
        self.busy_until = 0.0

    async def send(self, packet: bytes, writer: asyncio.StreamWriter) -> None:
        step = max(1, self.rate // SLICES_A_SECOND)
        for start in range(0, len(packet), step):
            part = packet[start : start + step]
            self.busy_until = max(self.busy_until, time.monotonic()) + len(part) / self.rate
            await asyncio.sleep(self.busy_until - time.monotonic())
            writer.write(part)
            await writer.drain()


class End:
    """The client or the broker of one connection."""

    def __init__(self, reader: asyncio.StreamReader, writer: asyncio.StreamWriter, towards: Direction) -> None:
        self.reader = reader
        self.writer = writer
        self.towards = towards
        self.writing = asyncio.Lock()

    async def receive(self) -> tuple[bytes, bytes]:
        """Returns the fixed header of the next MQTT packet, and the rest of it."""
        header = await self.reader.readexactly(2)
        while header[-1] & 0x80:
            header += await self.reader.readexactly(1)
        length = sum((byte & 0x7F) << 7 * place for place, byte in enumerate(header[1:]))
        return header, await self.reader.readexactly(length)

    async def send(self, packet: bytes) -> None:
        async with self.writing:
            await self.towards.send(packet, self.writer)


def name_data(header: bytes, rest: bytes) -> str:
    """Returns a name such as "model:3" for a packet with parameters, and an empty one for all others."""
    _, start, after = rest.partition(PACKET_START)
    packet = start + after
    if header[0] >> 4 != PUBLISH or len(packet) <= HEADER_BYTES or packet[5] not in (WHOLE, CHUNK) or packet[6] not in MESSAGE_NAMES:
        return ""
    return f"{MESSAGE_NAMES[packet[6]]}:{struct.unpack_from('<i', packet, ROUND_OFFSET)[0]}"


def acknowledge(publish: bytes) -> bytes:
    """The packet's id follows its topic. FlameEdge sends all data with QoS 1."""
    id_offset = 2 + int.from_bytes(publish[:2], "big")
    return bytes([PUBACK << 4, 2]) + publish[id_offset : id_offset + 2]


async def forward(source: End, target: End, losses: list[str]) -> None:
    with contextlib.suppress(asyncio.IncompleteReadError, OSError):
        while True:
            header, rest = await source.receive()
            name = name_data(header, rest)
            if name in losses:
                losses.remove(name)
                print(f"lost {name}", flush=True)
                await source.send(acknowledge(rest))
            else:
                await target.send(header + rest)
    target.writer.close()


async def serve(port: int, broker_port: int, rate: int, losses: list[str]) -> None:
    up = Direction(rate)
    down = Direction(rate)

    async def connect(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        client = End(reader, writer, down)
        broker = End(*await asyncio.open_connection("127.0.0.1", broker_port), up)
        await asyncio.gather(forward(client, broker, losses), forward(broker, client, losses))

    server = await asyncio.start_server(connect, "127.0.0.1", port)
    print("listening", flush=True)
    await server.serve_forever()


if __name__ == "__main__":
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("port", type=int)
    parser.add_argument("broker_port", type=int)
    parser.add_argument("rate", type=int, help="bytes a second in each direction")
    parser.add_argument("losses", nargs="*", help="model:ROUND or update:ROUND loses the first packet of that message")
    asyncio.run(serve(**vars(parser.parse_args())))
