"""A slow line to a broker on this machine: python3 line.py BROKER_PORT KILOBYTES_A_SECOND

It listens on a free port of 127.0.0.1 and prints that port. All its connections share the rate, which holds for each direction.
It loses nothing and adds no delay. After SIGTERM it prints the bytes that it has carried.
"""

import argparse
import asyncio
import contextlib
import signal
import socket
import time

HOST = "127.0.0.1"

# Connections take turns with pieces of about one IP packet.
PIECE_BYTES = 1400

# Loopback would accept megabytes at once. With a small buffer, a sender notices that its line is slow.
BUFFER_BYTES = 16 * 1024


class Direction:
    """One direction of the line. A piece waits for the pieces before it, and then for its own time on the line."""

    def __init__(self, bytes_a_second: float) -> None:
        self.carried = 0
        self._rate = bytes_a_second
        self._free_at = 0.0

    async def carry(self, source: asyncio.StreamReader, target: asyncio.StreamWriter) -> None:
        """Copies until either end closes its connection."""
        with contextlib.closing(target), contextlib.suppress(ConnectionError):
            while piece := await source.read(PIECE_BYTES):
                now = time.monotonic()
                self._free_at = max(self._free_at, now) + len(piece) / self._rate
                await asyncio.sleep(self._free_at - now)
                target.write(piece)
                await target.drain()
                self.carried += len(piece)


async def serve(broker_port: int, bytes_a_second: float) -> None:
    up, down = Direction(bytes_a_second), Direction(bytes_a_second)

    async def connect(from_client: asyncio.StreamReader, to_client: asyncio.StreamWriter) -> None:
        with contextlib.closing(to_client), contextlib.suppress(asyncio.CancelledError):
            from_broker, to_broker = await asyncio.open_connection(HOST, broker_port, limit=PIECE_BYTES)
            await asyncio.gather(up.carry(from_client, to_broker), down.carry(from_broker, to_client))

    listener = socket.create_server((HOST, 0))
    listener.setsockopt(socket.SOL_SOCKET, socket.SO_RCVBUF, BUFFER_BYTES)
    stopped = asyncio.Event()
    asyncio.get_running_loop().add_signal_handler(signal.SIGTERM, stopped.set)
    server = await asyncio.start_server(connect, sock=listener, limit=PIECE_BYTES)
    print(f"port {listener.getsockname()[1]}", flush=True)
    await stopped.wait()
    server.close()
    print(f"carried {down.carried / 1000:.0f} kB down and {up.carried / 1000:.0f} kB up", flush=True)


if __name__ == "__main__":
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("broker_port", type=int)
    parser.add_argument("rate", type=float, help="kB/s in each direction")
    arguments = parser.parse_args()
    if not arguments.rate > 0:
        parser.error("the rate must be above 0")
    asyncio.run(serve(arguments.broker_port, arguments.rate * 1000))
