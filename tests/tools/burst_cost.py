#!/usr/bin/env python3
"""What bursts of 3 x 8192 samples from 100 sensors cost a gateway. Needs NumPy and mosquitto, and runs on Linux.

burst_cost.py time PORT AGENT          processor time of a burst: in flame-edge-agent, and with json and NumPy
burst_cost.py memory PORT PROGRAM [M]  peak memory of flame-edge-agent or flame-edge watch in M minutes, with a burst a minute each
"""

import json
import os
import socket
import subprocess
import sys
import tempfile
import time
from pathlib import Path

import numpy as np

SENSORS, SAMPLES, RATE, BANDS = 100, 8192, 12800, 16
DATASET = {
    "name": "pumps",
    "filter": "plant/+/vib",
    "deviceLevel": 1,
    "timeField": "ts",
    "fields": ["x", "y", "z"],
    "window": {"samples": SAMPLES},
    "features": ["mean", "std", "spectrum"],
    "rateHz": RATE,
}


def packet(kind, body):
    size, head = len(body), bytes([kind])
    while size > 127:
        head, size = head + bytes([size & 127 | 128]), size >> 7
    return head + bytes([size]) + body


def text(value):
    return len(value).to_bytes(2, "big") + value.encode()


def connect(port, name):
    line = socket.create_connection(("127.0.0.1", port), timeout=120)
    line.sendall(packet(0x10, text("MQTT") + bytes([4, 2, 0, 0]) + text(name)))
    line.recv(4)
    return line


def peer(port):
    """Receives each burst and computes the agent's features. It does not judge or store them."""
    line = connect(port, "peer")
    line.sendall(packet(0x82, b"\0\1" + text(DATASET["filter"]) + b"\0"))
    stream = line.makefile("rb")
    while kind := stream.read(1):
        size, shift = 0, 0
        while True:
            digit = stream.read(1)[0]
            size, shift = size | (digit & 127) << shift, shift + 7
            if digit < 128:
                break
        body = stream.read(size)
        if kind[0] >> 4 == 3:
            message = json.loads(body[2 + int.from_bytes(body[:2], "big") :])
            samples = np.array([message[axis] for axis in "xyz"])
            mean = samples.mean(axis=1, keepdims=True)
            power = np.abs(np.fft.rfft(samples - mean)[:, :-1] / SAMPLES) ** 2
            np.hstack([mean, samples.std(axis=1, keepdims=True), np.log10(power.reshape(3, BANDS, -1).sum(axis=2))])


def sender(port):
    line, draw = connect(port, "sensors"), np.random.default_rng(1)
    axes = [{axis: draw.normal(axis == "z", 0.05, SAMPLES).round(4).tolist() for axis in "xyz"} for _ in range(23)]
    ends = [json.dumps(one, separators=(",", ":"))[1:].encode() for one in axes]

    def send(count, pause):
        start = time.monotonic()
        for number in range(count):
            head = f'{{"ts":{int(time.time() * 1000)},"fs":{RATE},'.encode()
            line.sendall(packet(0x30, text(f"plant/pump-{number % SENSORS}/vib") + head + ends[draw.integers(len(ends))]))
            time.sleep(max(0, start + (number + 1) * pause - time.monotonic()))

    return send


def seconds_of(process):
    user, system = Path(f"/proc/{process.pid}/stat").read_text().rsplit(")", 1)[1].split()[11:13]
    return (int(user) + int(system)) / os.sysconf("SC_CLK_TCK")


def measure_time(send, agent, other):
    # The pace leaves room on a busy machine. A program that fell behind would seem cheap.
    send(1000, 0.1)
    for _ in range(3):
        before = seconds_of(agent), seconds_of(other)
        send(250, 0.1)
        own, theirs = (4 * (seconds_of(one) - start) for one, start in zip((agent, other), before, strict=True))
        print(f"a burst: agent {own:.2f} ms, json and NumPy {theirs:.2f} ms, ratio {own / theirs:.2f}", flush=True)


def measure_memory(send, program, minutes):
    for minute in range(minutes):
        send(SENSORS, 60 / SENSORS)
        status = dict(line.split(":", 1) for line in Path(f"/proc/{program.pid}/status").read_text().splitlines())
        now, peak = (int(status[key].split()[0]) * 1024 / 1e6 for key in ("VmRSS", "VmHWM"))
        print(f"minute {minute + 1}: {now:.0f} MB, peak {peak:.0f} MB", flush=True)


def main(mode, port, program, minutes="7"):
    started, port, program = [], int(port), str(Path(program).resolve())
    with tempfile.TemporaryDirectory() as folder:

        def start(*words):
            started.append(subprocess.Popen(words, cwd=folder, stdin=subprocess.DEVNULL, stdout=sys.stderr))
            return started[-1]

        user = "user root\n" if os.geteuid() == 0 else ""
        Path(folder, "broker.conf").write_text(f"{user}listener {port} 127.0.0.1\nallow_anonymous true\nlog_type error\n")
        Path(folder, "agent.json").write_text(json.dumps({"telemetry": [DATASET], "monitors": [{"dataset": "pumps"}]}))
        serve = ["serve", "--config", "agent.json", "--state", "state"]
        words = serve if program.endswith("-agent") else ["watch", "--port", str(port + 1)]
        try:
            start("mosquitto", "-c", "broker.conf")
            time.sleep(1)
            gateway = start(program, *words, "--name", "gw", "--broker", f"mqtt://127.0.0.1:{port}")
            if mode == "time":
                measure_time(sender(port), gateway, start(sys.executable, str(Path(__file__).resolve()), "peer", str(port)))
            else:
                measure_memory(sender(port), gateway, int(minutes))
        finally:
            for process in reversed(started):
                process.kill()
                process.wait()


if __name__ == "__main__":
    if sys.argv[1] == "peer":
        peer(int(sys.argv[2]))
    else:
        main(*sys.argv[1:])
