"""The data, network and loss of the sample. Nothing here knows of FlameEdge."""

from pathlib import Path

import torch
from torch import Tensor, nn
from torch.utils.data import DataLoader, Dataset, TensorDataset


def read(path: str) -> TensorDataset:
    """A line has the heights along a seam, a semicolon, and a 1 for each place with a defect."""
    lines = [line.split(";") for line in Path(path).read_text().splitlines()]
    heights = torch.tensor([[float(value) for value in scan.split()] for scan, _ in lines])
    masks = torch.tensor([[float(digit) for digit in mask] for _, mask in lines])
    return TensorDataset(heights.unsqueeze(1), masks.unsqueeze(1))


def network() -> nn.Module:
    return nn.Sequential(nn.Conv1d(1, 8, 5, padding=2), nn.BatchNorm1d(8), nn.ReLU(), nn.Conv1d(8, 1, 5, padding=2), nn.Sigmoid())


def overlap(found: Tensor, masks: Tensor) -> Tensor:
    """The Dice score: 1 if exactly the defects are found."""
    return 2 * (found * masks).sum() / (found + masks).sum()


def train(net: nn.Module, scans: Dataset) -> float:
    """Trains for one epoch with the Dice loss, and returns its mean."""
    net.train()
    optimizer = torch.optim.Adam(net.parameters(), lr=0.02)
    losses = []
    for heights, masks in DataLoader(scans, batch_size=8, shuffle=True, num_workers=2):
        optimizer.zero_grad()
        loss = 1 - overlap(net(heights), masks)
        loss.backward()
        optimizer.step()
        losses.append(loss.item())
    return sum(losses) / len(losses)


def score(net: nn.Module, scans: TensorDataset) -> dict[str, float]:
    net.eval()
    heights, masks = scans.tensors
    with torch.no_grad():
        return {"rows": len(scans), "dice": overlap(net(heights).round(), masks).item()}


def split(scans: TensorDataset) -> tuple[TensorDataset, TensorDataset]:
    """The last fifth of the scans is only scored."""
    count = len(scans) * 4 // 5
    return TensorDataset(*scans[:count]), TensorDataset(*scans[count:])
