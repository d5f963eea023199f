"""Learns the state of a pump from rows of a table, and exports the job's result to ONNX."""

import csv
from pathlib import Path

import flameedge
import torch
from torch import Tensor, nn
from torch.utils.data import DataLoader, TensorDataset

# score.yaml lists both in the same order.
FEATURES = ["temperature", "vibration", "flow"]
CLASSES = ["normal", "worn", "blocked"]

# All sites must use the same scale, so it does not come from their rows.
USUAL, SPREAD = torch.tensor([55.0, 2.0, 120.0]), torch.tensor([5.0, 1.0, 15.0])


class Scale(nn.Module):
    """The network scales its own inputs, so a monitor can give it the values as they are measured."""

    def forward(self, rows: Tensor) -> Tensor:
        return (rows - USUAL) / SPREAD


def read(path: Path) -> tuple[TensorDataset, TensorDataset]:
    """Holds back the last fifth of each class, as `holdOut: 20%` does. So score.yaml scores no row that was learned."""
    rows = list(csv.DictReader(path.read_text().splitlines()))
    values = torch.tensor([[float(row[name]) for name in FEATURES] for row in rows])
    states = torch.tensor([CLASSES.index(row["state"]) for row in rows])
    is_held = torch.zeros(len(rows), dtype=torch.bool)
    for state in states.unique():
        (places,) = torch.where(states == state)
        is_held[places[len(places) * 4 // 5 :]] = True
    return TensorDataset(values[~is_held], states[~is_held]), TensorDataset(values[is_held], states[is_held])


def evaluate() -> dict[str, int | Tensor]:
    values, states = held.tensors
    with torch.no_grad():
        scores = net.eval()(values)
    return {"rows": len(held), "loss": nn.functional.cross_entropy(scores, states), "accuracy": (scores.argmax(1) == states).float().mean()}


torch.manual_seed(0)
table = Path(str(flameedge.data))
learned, held = read(table)
net = nn.Sequential(Scale(), nn.Linear(len(FEATURES), 16), nn.BatchNorm1d(16), nn.ReLU(), nn.Dropout(0.1), nn.Linear(16, len(CLASSES)))
optimizer = torch.optim.SGD(net.parameters(), lr=0.1)
for _ in flameedge.rounds(net, rows=len(learned), evaluate=evaluate):
    for values, states in DataLoader(learned, batch_size=16, shuffle=True, drop_last=True):
        optimizer.zero_grad()
        nn.functional.cross_entropy(net(values), states).backward()
        optimizer.step()

# Under `flame-edge run`, all sites share one folder, so each writes a file of its own.
example = torch.zeros(2, len(FEATURES))
torch.onnx.export(net.eval(), (example,), f"{table.stem}.onnx", input_names=["x"], dynamic_axes={"x": {0: "rows"}}, dynamo=False)
