"""Writes the hard cases of ./test long canoe-paper: classes in stretches, and sites that differ.

    python3 canoe_stretches.py DATA OUT SEED...

OUT/CASE-SEED gets the streams of a target and its helper, and the target's test rows. One class is new to the target.
"""
import sys
import warnings
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path

import numpy
import torch
from canoe_streams import (
    BATCH,
    CHANGED_BATCHES,
    HELPER,
    HELPER_BATCHES,
    TARGET,
    TARGET_BATCHES,
    TEST,
    TEST_ROWS,
    export,
    read_gearbox,
    signal_network,
)
from numpy.typing import NDArray

STRETCH_BATCHES = 20
Places = NDArray[numpy.int64]


@dataclass
class Recording:
    """Rows in the order of time. Each belongs to the test, the target or the helper."""

    rows: NDArray[numpy.float64]
    labels: Places
    parts: Places

    def pool(self, part: int, label: int) -> Places:
        return numpy.flatnonzero((self.parts == part) & (self.labels == label))


def read_table(path: Path) -> NDArray[numpy.str_]:
    return numpy.loadtxt(path, str, delimiter=",", skiprows=1)


def target_or_test(count: int, block: int) -> Places:
    """Every third block is for the test."""
    return numpy.where(numpy.arange(count) // block % 3 == 1, TEST, TARGET)


def read_loads(data: Path) -> Recording:
    """The gearbox of read_gearbox. The target runs without a load, and the helper at 80 %."""
    rows: list[NDArray[numpy.float64]] = []
    labels: list[int] = []
    parts: list[int] = []
    for name in ["load-0", "load-80"]:
        table = read_table(data / "plants" / "gearbox" / f"{name}.csv.gz")
        for label in range(8):
            sensor, is_broken = divmod(label, 2)
            blocks = (table[(table[:, 4] != "healthy") == is_broken, sensor].astype(float) / 5).reshape(-1, 1024)
            for block, part in zip(blocks, target_or_test(len(blocks), 1), strict=True):
                windows = numpy.lib.stride_tricks.sliding_window_view(block, 256)[::32]
                rows.extend(windows[:, None])
                labels.extend([label] * len(windows))
                parts.extend([part if name == "load-0" else HELPER] * len(windows))
    return Recording(numpy.array(rows), numpy.array(labels), numpy.array(parts))


def spectra_of(signals: Recording) -> Recording:
    """The logarithm of the power in 16 bands."""
    power = numpy.abs(numpy.fft.rfft(signals.rows[:, 0])[:, 1:]) ** 2
    bands = numpy.log(power.reshape(len(power), 16, -1).mean(axis=2))
    return Recording((bands - bands.mean(axis=0)) / bands.std(axis=0), signals.labels, signals.parts)


def read_wells(data: Path) -> Recording:
    """Two oil wells, healthy and with the four faults that both have. A row has four values, and their change in ten minutes."""
    folder = data / "real-faults" / "wells"
    faults = read_table(folder / "faults.csv")
    names = ["more water", "safety valve closes", "rapid loss of flow", "choke restricted"]
    rows, labels, parts = [], [], []
    for well in ["well-6-0815", "well-1-0520"]:
        table = read_table(folder / f"{well}.csv.gz")
        values = table[:, 1:].astype(float)
        states = numpy.zeros(len(table), int)
        for _, first, last, name in faults[faults[:, 0] == well]:
            states[(table[:, 0] >= first) & (table[:, 0] <= last)] = 1 + names.index(name)
        healthy = values[states == 0]
        scaled = (values - healthy.mean(axis=0)) / healthy.std(axis=0)
        rows.append(numpy.arcsinh(numpy.hstack([scaled[60:], scaled[60:] - scaled[:-60]])) / 2)
        labels.append(states[60:])
        parts.append(target_or_test(len(table) - 60, 30) if well == "well-6-0815" else numpy.full(len(table) - 60, HELPER))
    return Recording(numpy.vstack(rows), numpy.hstack(labels), numpy.hstack(parts))


def read_people(data: Path) -> Recording:
    """Six activities. The target has the phones of every second person, and the helper those of the others."""
    table = read_table(data / "wisdm-har" / "wisdm_windows.csv.gz")
    values = numpy.where(table[:, 2:-2] == "", "nan", table[:, 2:-2]).astype(float)
    spread = numpy.nanstd(values, axis=0)
    scaled = numpy.nan_to_num((values - numpy.nanmean(values, axis=0)) / numpy.where(spread > 0, spread, 1))
    people = numpy.unique(table[:, 1].astype(int), return_inverse=True)[1]
    parts = numpy.where(people % 2 == 0, target_or_test(len(table), 5), HELPER)
    return Recording(scaled, numpy.unique(table[:, -2], return_inverse=True)[1], parts)


def stretches(recording: Recording, part: int, classes: list[int], batches: int, generator: numpy.random.Generator) -> Places:
    """The classes in turn. A stretch begins at any row of its class, and follows the recording."""
    places = []
    for label in numpy.resize(classes, -(-batches // STRETCH_BATCHES)):
        pool = recording.pool(part, label)
        places.append(numpy.resize(numpy.roll(pool, generator.integers(len(pool))), STRETCH_BATCHES * BATCH))
    return numpy.hstack(places)[: batches * BATCH]


def write(folder: Path, recording: Recording, seed: int, is_shuffled: bool) -> None:
    generator = numpy.random.default_rng(seed)
    new, *old = generator.permutation(recording.labels.max() + 1).tolist()[:6]
    if folder.name.startswith("wells") and new == 0:
        new, old[0] = old[0], new  # The healthy state is never the new one.

    # The helper has the fault once, in its third stretch, and never again.
    early = stretches(recording, HELPER, [*old[:2], new], 3 * STRETCH_BATCHES, generator)
    later = stretches(recording, HELPER, old[2:] + old[:2], HELPER_BATCHES - 3 * STRETCH_BATCHES, generator)
    before = stretches(recording, TARGET, old, TARGET_BATCHES, generator)
    after = stretches(recording, TARGET, [new, *old], CHANGED_BATCHES, generator)
    test = numpy.hstack([generator.permutation(recording.pool(TEST, label))[:TEST_ROWS] for label in [new, *old]])
    helper = numpy.hstack([early, later])
    if is_shuffled:
        helper, before, after = (generator.permutation(places) for places in [helper, before, after])

    folder.mkdir(parents=True, exist_ok=True)
    labels = numpy.argsort(numpy.argsort([new, *old]))[(recording.labels[:, None] == [new, *old]).argmax(axis=1)]
    for name, places in {"site-0": numpy.hstack([before, after]), "site-1": helper, "test": test}.items():
        numpy.savez(folder / name, x=recording.rows[places].astype("f4"), y=labels[places].astype("i8"))
    if recording.rows.ndim == 3:
        torch.manual_seed(seed)
        export(signal_network(6), torch.zeros(BATCH, 1, 256), folder / "cnn-1d.onnx")


def cases(data: Path) -> Iterator[tuple[str, Recording]]:
    gearbox = Recording(*read_gearbox(data))
    for order in ["shuffled", "stretches"]:
        yield f"gearbox-{order}", gearbox
        yield f"spectra-{order}", spectra_of(gearbox)
    yield "gearbox-loads", read_loads(data)
    yield "wells", read_wells(data)
    yield "people", read_people(data)


def main(data: str, out: str, *seeds: str) -> None:
    warnings.simplefilter("ignore")
    for name, recording in cases(Path(data)):
        for seed in seeds:
            write(Path(out) / f"{name}-{seed}", recording, int(seed), name.endswith("shuffled"))


if __name__ == "__main__":
    if len(sys.argv) < 4:
        sys.exit(__doc__)
    main(*sys.argv[1:])
