#!/usr/bin/env python3
"""What bursts of 3 x 8192 samples from 100 sensors cost a gateway. Needs NumPy and mosquitto, and runs on Linux.

burst_cost.py time BENCHMARKS          processor time from a message to its features, and the same with json and NumPy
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


def messages(count):
    """The ends of so many messages, after their times."""
    draw = np.random.default_rng(1)
    axes = [{axis: draw.normal(axis == "z", 0.05, SAMPLES).round(4).tolist() for axis in "xyz"} for _ in range(count)]
    return [json.dumps({"fs": RATE, **one}, separators=(",", ":"))[1:].encode() for one in axes]


def features(message):
    values = json.loads(message)
    samples = np.array([values[axis] for axis in "xyz"])
    mean = samples.mean(axis=1, keepdims=True)
    power = np.abs(np.fft.rfft(samples - mean)[:, :-1] / SAMPLES) ** 2
    return np.hstack([mean, samples.std(axis=1, keepdims=True), np.log10(power.reshape(3, BANDS, -1).sum(axis=2))])


def measure_time(benchmarks):
    ends = messages(20)
    with tempfile.NamedTemporaryFile() as file:
        file.write(b"\n".join(ends))
        file.flush()
        for _ in range(3):
            own = float(subprocess.run(["dotnet", benchmarks, "bursts", file.name], check=True, capture_output=True).stdout)
            turns = []
            for _ in range(5):
                start = time.process_time()
                for end in 5 * ends:
                    features(b'{"ts":1772409600000,' + end)
                turns.append(1000 * (time.process_time() - start) / (5 * len(ends)))
            theirs = np.median(turns)
            print(f"a burst: FlameEdge {own:.2f} ms, json and NumPy {theirs:.2f} ms, ratio {own / theirs:.2f}", flush=True)


def send_minutes(port, program, minutes):
    line, ends, start = connect(port, "sensors"), messages(23), time.monotonic()
    for number in range(minutes * SENSORS):
        head = f'{{"ts":{int(time.time() * 1000)},'.encode()
        line.sendall(packet(0x30, text(f"plant/pump-{number % SENSORS}/vib") + head + ends[number % len(ends)]))
        time.sleep(max(0, start + (number + 1) * 60 / SENSORS - time.monotonic()))
        if (number + 1) % SENSORS == 0:
            status = dict(row.split(":", 1) for row in Path(f"/proc/{program.pid}/status").read_text().splitlines())
            now, peak = (int(status[key].split()[0]) * 1024 / 1e6 for key in ("VmRSS", "VmHWM"))
            print(f"minute {(number + 1) // SENSORS}: {now:.0f} MB, peak {peak:.0f} MB", flush=True)


def measure_memory(port, program, minutes="7"):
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
            send_minutes(port, gateway, int(minutes))
        finally:
            for process in reversed(started):
                process.kill()
                process.wait()


if __name__ == "__main__":
    {"time": measure_time, "memory": measure_memory}[sys.argv[1]](*sys.argv[2:])
