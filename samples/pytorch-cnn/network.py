"""Takes a PyTorch network to FlameEdge and back. Needs torch and onnx.

    python3 network.py export             writes net.onnx
    python3 network.py load MODEL.onnx    loads the learned weights into PyTorch, and scores them on test.csv
    python3 network.py rows               writes the CSV files again
"""
import csv
import math
import random
import sys
from pathlib import Path

import onnx
import torch
from torch import nn

HERE = Path(__file__).parent
SAMPLES = 128
STATES = ["bearing", "ok", "unbalance"]  # FlameEdge sorts classes by name.


def network():
    return nn.Sequential(
        nn.Unflatten(1, (1, SAMPLES)),
        nn.Conv1d(1, 8, 15, stride=2), nn.BatchNorm1d(8), nn.ReLU(), nn.MaxPool1d(2),
        nn.Conv1d(8, 16, 5), nn.BatchNorm1d(16), nn.ReLU(),
        nn.AdaptiveAvgPool1d(1), nn.Flatten(), nn.Dropout(0.1), nn.Linear(16, len(STATES)),
    )


def read(name):
    with open(HERE / name, newline="") as file:
        rows = list(csv.reader(file))[1:]
    return torch.tensor([[float(cell) for cell in row[1:]] for row in rows]), torch.tensor([STATES.index(row[0]) for row in rows])


def export():
    torch.manual_seed(1)
    net = network()
    example, _ = read("press.csv")
    torch.onnx.export(net, example, HERE / "net.onnx", input_names=["x"], dynamic_axes={"x": {0: "rows"}},
                      dynamo=False, training=torch.onnx.TrainingMode.TRAINING, do_constant_folding=False)


def load(path):
    net = network()
    stored = onnx.load(path).graph.initializer
    net.load_state_dict({tensor.name: torch.tensor(onnx.numpy_helper.to_array(tensor)) for tensor in stored}, strict=False)
    x, y = read("test.csv")
    with torch.no_grad():
        logits = net.eval()(x)
    print(f"in PyTorch: accuracy {(logits.argmax(1) == y).float().mean():.4f}, loss {nn.functional.cross_entropy(logits, y):.4f}")


def window(state, generator):
    """Counts of an accelerometer: the shaft's tone, which an unbalance raises, noise, and the ringing knocks of a worn bearing."""
    period, phase, knock = generator.uniform(28, 36), generator.uniform(0, 2 * math.pi), generator.randrange(23)
    tone = generator.uniform(22, 32) if state == "unbalance" else generator.uniform(8, 18)
    ring = generator.uniform(14, 28) if state == "bearing" else 0
    since = [(i + knock) % 23 for i in range(SAMPLES)]
    return [round(tone * math.sin(2 * math.pi * i / period + phase) + ring * 0.8**t * math.cos(2 * t) + generator.gauss(0, 6))
            for i, t in enumerate(since)]


def rows():
    generator = random.Random(1)
    for name in ["press", "lathe", "mill", "test"]:
        with open(HERE / f"{name}.csv", "w", newline="") as file:
            table = csv.writer(file, lineterminator="\n")
            table.writerow(["state", *(f"x{i}" for i in range(SAMPLES))])
            table.writerows([state, *window(state, generator)] for state in STATES * 16)


if __name__ == "__main__":
    commands = {"export": export, "load": load, "rows": rows}
    if len(sys.argv) < 2 or sys.argv[1] not in commands:
        sys.exit(__doc__)
    commands[sys.argv[1]](*sys.argv[2:])
