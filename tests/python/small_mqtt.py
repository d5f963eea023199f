"""The part of MQTT 3.1.1 that a sensor and a listener need. One process can send thousands of messages a second with it."""

from __future__ import annotations

import queue
import socket
import threading
import time


def _packet(kind: int, body: bytes) -> bytes:
    head, left = bytearray([kind]), len(body)
    while True:
        left, digit = divmod(left, 128)
        head.append(digit | (128 if left else 0))
        if not left:
            return bytes(head) + body


def _text(text: str) -> bytes:
    return len(text.encode()).to_bytes(2, "big") + text.encode()


class Client:
    """A connection to a broker on this machine. `received` holds the arrival time, the topic and the payload of each message."""

    def __init__(self, port: int, *filters: str) -> None:
        self.received: queue.Queue[tuple[float, str, bytes]] = queue.Queue()
        self._socket = socket.create_connection(("127.0.0.1", port))
        self._socket.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        self._reader = self._socket.makefile("rb")
        self._socket.sendall(_packet(0x10, _text("MQTT") + b"\x04\x02\x00\x00" + _text("")))
        self._read()
        if filters:
            self._socket.sendall(_packet(0x82, b"\x00\x01" + b"".join(_text(one) + b"\x00" for one in filters)))
            self._read()
            threading.Thread(target=self._listen, daemon=True).start()

    def publish(self, topic: str, payload: bytes | str) -> None:
        self._socket.sendall(_packet(0x30, _text(topic) + (payload.encode() if isinstance(payload, str) else payload)))

    def _read(self) -> bytes:
        if not self._reader.read(1):
            raise EOFError
        length, shift, digit = 0, 0, 128
        while digit & 128:
            digit = self._reader.read(1)[0]
            length, shift = length | (digit & 127) << shift, shift + 7
        return self._reader.read(length)

    def _listen(self) -> None:
        try:
            while True:
                body = self._read()
                end = 2 + int.from_bytes(body[:2], "big")
                self.received.put((time.monotonic(), body[2:end].decode(), body[end:]))
        except (EOFError, OSError):
            return
