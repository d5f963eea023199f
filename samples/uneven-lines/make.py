"""Writes the CSV files of this sample. Each row is the vibration of a fan in 16 bands of frequency, with the fan's speed and state."""

import math
import random
from pathlib import Path

BANDS = 16

# Each state adds a peak at these multiples of the fan's speed. So the peaks move from band to band when the speed changes.
PEAKS: dict[str, list[float]] = {
    "normal": [],
    "unbalance": [1],
    "misalignment": [2],
    "loose base": [1, 2, 3],
    "worn bearing": [3.6],
    "bent blade": [1, 5],
}

chance = random.Random(1)


def row(state: str) -> str:
    speed, strength = chance.uniform(1.5, 3), chance.uniform(1.5, 3)
    levels = [
        chance.gauss(1.5, 0.4) + sum(strength * math.exp(-((band - multiple * speed) ** 2)) for multiple in PEAKS[state])
        for band in range(1, BANDS + 1)
    ]
    return ",".join([f"{speed * 600:.0f}", *(f"{level:.1f}" for level in levels), state])


def write(name: str, states: list[str], rows: int) -> None:
    header = ",".join(["rpm", *(f"band{band}" for band in range(1, BANDS + 1)), "state"])
    lines = [header, *(row(chance.choice(states)) for _ in range(rows))]
    Path(__file__).parent.joinpath("data", f"{name}.csv").write_text("\n".join(lines) + "\n", encoding="utf-8")


faults = list(PEAKS)[1:]
for fan in range(8):
    # A fan has met three of the five faults.
    write(f"fan-{fan}", ["normal", *(faults[(fan + step) % len(faults)] for step in range(3))], 200)
write("test", list(PEAKS), 600)
write("today", list(PEAKS), 60)
