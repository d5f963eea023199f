"""Compares the model that a site leaves: alone, with Canoe, and from a federated job. For ./test long canoe-ahead.

    python3 canoe_ahead.py TOOL LABELS STREAM...

TOOL is the program flame-edge, and a STREAM is a folder that canoe_stretches.py has written. The target gets only LABELS rows of its fault.
Prints rows of the report. Needs numpy and onnxruntime.
"""
import json
import shutil
import subprocess
import sys
import tempfile
from dataclasses import dataclass
from pathlib import Path
from statistics import mean, median

import numpy
import onnxruntime

ROWS_AFTER_FAULT = 320
ROUNDS = 10
SITES = """
topology:
  roles: [{ name: site, isDataConsumer: true }]
  channels:
    - { name: metadata, pair: [site, site], funcTags: { site: [announce] } }
    - { name: packet, pair: [site, site], funcTags: { site: [exchange] } }
training: { batchSize: 16 }
"""
TRAINERS = f"""
topology:
  roles: [{{ name: trainer, isDataConsumer: true }}, {{ name: aggregator }}]
  channels: [{{ name: param, pair: [trainer, aggregator] }}]
training: {{ batchSize: 16, steps: 40, learningRate: 0.02, momentum: 0.9 }}
rounds: {{ count: {ROUNDS} }}
"""
WAYS = {"alone": SITES + "canoe: { collaborates: false }", "Canoe": SITES, "federated": TRAINERS}


@dataclass
class Result:
    """Recalls in per cent, and the bytes of parameters that the target sends and receives."""

    fault: float
    old: float
    size: int


def prepare(stream: Path, labels: int, folder: Path) -> tuple[str, int]:
    """Writes the files of a job. Returns the job's common part, and the fault's class."""
    target = numpy.load(stream / "site-0.npz")
    classes, firsts = numpy.unique(target["y"], return_index=True)
    fault = int(classes[firsts.argmax()])
    is_fault = target["y"] == fault
    kept = numpy.flatnonzero(~is_fault | (is_fault.cumsum() <= labels))[: firsts.max() + ROWS_AFTER_FAULT]
    numpy.savez(folder / "site-0", x=target["x"][kept], y=target["y"][kept])
    shutil.copy(stream / "site-1.npz", folder)
    model = "{ kind: mlp, hidden: [64, 32] }"
    for network in stream.glob("*.onnx"):
        shutil.copy(network, folder)
        model = f"{{ kind: onnx, path: {network.name} }}"
    datasets = f"[{{ name: rows, devices: [site-0, site-1], path: '{{device}}.npz', classes: {len(classes)} }}]"
    return f"job: ways\nseed: {stream.name.rpartition('-')[2]}\ndatasets: {datasets}\nmodel: {model}", fault


def size_of(results: Path) -> int:
    if (results / "site.json").exists():
        return sum(loan["bytes"] for loan in json.loads((results / "site.json").read_text())["borrowed"])
    # Each round brings the model, and takes an update of the same size.
    return 2 * ROUNDS * (results / "model.parameters").stat().st_size


def run(tool: str, stream: Path, labels: int, way: str) -> Result:
    with tempfile.TemporaryDirectory() as name:
        folder = Path(name)
        common, fault = prepare(stream, labels, folder)
        (folder / "job.yaml").write_text(common + WAYS[way])
        subprocess.run([tool, "run", "job.yaml", "--simulate", "--out", "out"], cwd=folder, check=True, capture_output=True, timeout=900)
        results = folder / ("out" if way == "federated" else "out/site_0")
        model = onnxruntime.InferenceSession(results / "predictor.onnx")
        test = numpy.load(stream / "test.npz")
        answers = model.run(["probabilities"], {model.get_inputs()[0].name: test["x"]})[0].argmax(axis=1)
        recalls = 100 * numpy.bincount(test["y"], answers == test["y"]) / numpy.bincount(test["y"])
        print(stream.name, way, fault, recalls.round(), file=sys.stderr)
        return Result(recalls[fault], numpy.delete(recalls, fault).mean(), size_of(results))


def mean_and_worst(recalls: list[float]) -> str:
    return f"{mean(recalls):.0f} % ({min(recalls):.0f})"


def main(tool: str, labels: str, *streams: str) -> None:
    models: dict[str, list[Path]] = {}
    for stream in map(Path, streams):
        models.setdefault("1-D CNN" if any(stream.glob("*.onnx")) else "`mlp`", []).append(stream)
    for model, folders in models.items():
        for way in WAYS:
            results = [run(tool, stream, int(labels), way) for stream in folders]
            faults = mean_and_worst([result.fault for result in results])
            old = mean_and_worst([result.old for result in results])
            print(f"| {model} | {labels} | {way} | {faults} | {old} | {median(result.size for result in results):.0f} |", flush=True)


if __name__ == "__main__":
    if len(sys.argv) < 4:
        sys.exit(__doc__)
    main(*sys.argv[1:])
