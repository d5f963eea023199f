"""Stock networks with their defaults learn, repeat their bits, and predict as PyTorch does. Usage: stock_networks.py TOOL WORK [NAME...]"""

from __future__ import annotations

import json
import subprocess
import sys
import warnings
from collections.abc import Callable
from pathlib import Path

import numpy as np
import onnx
import onnxruntime
import torch
from torch import nn
from torchvision import models

TOOL, WORK = (Path(word).resolve() for word in sys.argv[1:3])
CLASSES = 7
SHAPE = (3, 32, 32)


def sequences(inner: nn.Module, rows_axis: int) -> nn.Module:
    """Gives each picture to a network as 48 steps of 64 values."""

    def forward(x: torch.Tensor) -> torch.Tensor:
        steps = x.reshape(-1, 48, 64).transpose(0, rows_axis)
        result = inner(steps, steps) if isinstance(inner, nn.Transformer) else inner(steps)
        logits: torch.Tensor = net["last"](result.mean(1 - rows_axis))
        return logits

    net = nn.ModuleDict({"inner": inner, "last": nn.Linear(64, CLASSES)})
    setattr(net, "forward", forward)  # noqa: B010
    return net


NETWORKS: dict[str, Callable[[], nn.Module]] = {
    "efficientnet_b0": lambda: models.efficientnet_b0(num_classes=CLASSES),
    "convnext_tiny": lambda: models.convnext_tiny(num_classes=CLASSES),
    "swin_t": lambda: models.swin_t(num_classes=CLASSES),
    "mobilenet_v3_small": lambda: models.mobilenet_v3_small(num_classes=CLASSES),
    "mnasnet0_5": lambda: models.mnasnet0_5(num_classes=CLASSES),
    "regnet_y_400mf": lambda: models.regnet_y_400mf(num_classes=CLASSES),
    "resnet18": lambda: models.resnet18(num_classes=CLASSES),
    "squeezenet1_1": lambda: models.squeezenet1_1(num_classes=CLASSES),
    "encoder": lambda: sequences(nn.TransformerEncoder(nn.TransformerEncoderLayer(64, 4), 2), rows_axis=1),
    "transformer": lambda: sequences(nn.Transformer(64, batch_first=True), rows_axis=0),
}


def learn(folder: Path, out: str) -> Path:
    done = subprocess.run([TOOL, "run", "job.json", "--simulate", "--out", out], cwd=folder, capture_output=True, text=True, timeout=900)
    assert done.returncode == 0 and "random" not in done.stdout + done.stderr, done.stdout + done.stderr
    return folder / out


def check(name: str) -> str:
    folder = WORK / name
    folder.mkdir(parents=True)
    torch.manual_seed(1)
    net = NETWORKS[name]()
    rows = torch.rand(14, *SHAPE)
    np.savez(folder / "rows.npz", x=rows.numpy(), y=np.arange(len(rows)) % CLASSES)
    torch.onnx.export(
        net,
        (rows[:2],),
        folder / "net.onnx",
        input_names=["x"],
        dynamic_axes={"x": {0: "rows"}},
        dynamo=False,
        training=torch.onnx.TrainingMode.TRAINING,
        do_constant_folding=False,
    )
    job = {
        "job": "stock",
        "topology": {
            "roles": [{"name": "trainer", "isDataConsumer": True}, {"name": "aggregator"}],
            "channels": [{"name": "param", "pair": ["trainer", "aggregator"]}],
        },
        "datasets": [{"name": "rows", "format": "npz", "path": "rows.npz"}],
        "model": {"kind": "onnx", "path": "net.onnx"},
        "training": {"learningRate": 0.001, "batchSize": 8},
        "rounds": {"count": 1, "deadline": "10m"},
    }
    (folder / "job.json").write_text(json.dumps(job))
    first, second = learn(folder, "first"), learn(folder, "second")
    assert (first / "model.parameters").read_bytes() == (second / "model.parameters").read_bytes(), "two runs differ"

    before = {key: value.clone() for key, value in net.named_parameters()}
    learned = {one.name: torch.tensor(onnx.numpy_helper.to_array(one)) for one in onnx.load(first / "model.onnx").graph.initializer}
    state = net.state_dict()
    state.update({key: learned[key] for key in state if key in learned})
    net.load_state_dict(state)
    moved = sum(not torch.equal(before[key], value) for key, value in net.named_parameters())
    assert before.keys() <= learned.keys() and moved > len(before) / 2, f"{moved} of {len(before)} tensors have learned"

    new = torch.rand(5, *SHAPE)
    expected = net.eval()(new).detach().numpy()
    session = onnxruntime.InferenceSession(first / "model.onnx")
    difference = np.abs(session.run(None, {"x": new.numpy()})[0] - expected).max() / np.abs(expected).max()
    assert difference < 1e-4, f"the logits differ from PyTorch's by {difference:.1e} of the largest"
    return f"{moved} of {len(before)} tensors have learned; the logits differ by {difference:.0e} of the largest"


warnings.simplefilter("ignore")
torch.set_num_threads(1)
for chosen in sys.argv[3:] or NETWORKS:
    print(f"{chosen}: {check(chosen)}", flush=True)
