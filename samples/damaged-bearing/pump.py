#!/usr/bin/env python3
"""A simulated pump whose bearing breaks at the outer race. It needs only Python.

pump.py record   writes three days as CSV, with a burst each hour. The race breaks eight hours before the end
pump.py send     writes a burst each second as a line of JSON. The race breaks after 30 s
"""

import itertools
import json
import math
import random
import sys
import time

RATE_HZ, SAMPLES, RPM = 6400, 2048, 1480
BPFO, BPFI = 3.58, 5.42
RINGING_HZ, DECAY = 2100, 700
START, HOURS = 1772409600, 72


def burst(is_broken):
    """The acceleration in g: noise and the shaft's line. A broken race strikes the housing, and the shaft runs less true."""
    phase = random.random()
    samples = []
    for at in range(SAMPLES):
        seconds = phase + at / RATE_HZ
        sample = random.gauss(0, 0.03) + (0.12 if is_broken else 0.03) * math.sin(math.tau * RPM / 60 * seconds)
        if is_broken:
            since_strike = seconds % (60 / RPM / BPFO)
            sample += 0.6 * math.exp(-DECAY * since_strike) * math.sin(math.tau * RINGING_HZ * since_strike)
        samples.append(round(sample, 4))
    return samples


def record():
    print("time,fs,rpm,bpfo,bpfi,x [g]")
    for hour in range(HOURS):
        for at, sample in enumerate(burst(is_broken=hour >= HOURS - 8)):
            print(f"{START + 3600 * hour + at / RATE_HZ:.6f},{RATE_HZ},{RPM},{BPFO},{BPFI},{sample}")


def send():
    for second in itertools.count():
        message = {"fs": RATE_HZ, "unit": "g", "rpm": RPM, "bpfo": BPFO, "bpfi": BPFI, "x": burst(is_broken=second >= 30)}
        print(json.dumps(message, separators=(",", ":")), flush=True)
        time.sleep(1)


if __name__ == "__main__":
    random.seed(1)
    if sys.argv[1:] == ["record"]:
        record()
    elif sys.argv[1:] == ["send"]:
        send()
    else:
        sys.exit(__doc__)
