"""Times a new last layer on a frozen ResNet-18 with random weights, for ./test long frozen-figures.

    python3 frozen_network.py FOLDER TOOL...

FOLDER gets 200 generated pictures and the results. Each TOOL is a program flame-edge. Needs torch, torchvision, onnx and Pillow.
"""
import csv
import os
import subprocess
import sys
import time
import warnings
from pathlib import Path

import numpy
import torch
import torchvision
from PIL import Image

PICTURES, LEARNED, EDGE, BATCH, ROUNDS, EPOCHS = 200, 160, 224, 32, 10, 2


def write_pictures(folder: Path, count: int) -> torch.Tensor:
    """Noisy stripes, upright in every second picture."""
    generator = numpy.random.default_rng(count)
    pictures = []
    for index in range(count):
        stripes = 128 + 40 * numpy.sin(numpy.arange(EDGE) / generator.uniform(1, 9)) + generator.normal(0, 15, (3, EDGE, EDGE))
        pictures.append((stripes if index % 2 else stripes.swapaxes(1, 2)).clip(0, 255).astype("u1"))
        path = folder / ("upright" if index % 2 else "level") / f"{index}.jpg"
        path.parent.mkdir(parents=True, exist_ok=True)
        Image.fromarray(pictures[-1].transpose(1, 2, 0)).save(path)
    return torch.tensor(numpy.array(pictures)) / 255


def run_tool(tool: str, out: str) -> list[dict[str, str]]:
    """Prints the processor time of a run, and returns its answers for new pictures."""
    settings = [f"rounds.count={ROUNDS}", f"training.epochs={EPOCHS}", "rounds.earlyStop=0", "rounds.deadline=1h"]
    options = [word for setting in settings for word in ("--set", setting)]
    before = sum(os.times()[2:4])
    subprocess.run([tool, "run", "line", "--model", "net.onnx", "--simulate", "--out", out, *options], check=True, capture_output=True)
    print(f"{tool}: {sum(os.times()[2:4]) - before:.1f} s", flush=True)
    answers = subprocess.check_output([tool, "model", "predict", f"{out}/predictor.onnx", "new"], text=True)
    return list(csv.DictReader(answers.splitlines()))


def run_torch(front: torch.nn.Module, rows: torch.Tensor, rounds: int) -> None:
    head = torch.nn.Linear(512, 2)
    optimizer = torch.optim.Adam(head.parameters())
    for _ in range(rounds):
        for _ in range(EPOCHS):
            for batch in torch.randperm(LEARNED).split(BATCH):
                optimizer.zero_grad()
                torch.nn.functional.cross_entropy(head(front(rows[batch])), batch % 2).backward()
                optimizer.step()
        head(front(rows[LEARNED:]))


def main(folder: str, *tools: str) -> None:
    warnings.simplefilter("ignore")
    os.chdir(folder)
    torch.set_num_threads(1)
    torch.manual_seed(0)
    pictures = write_pictures(Path("line"), PICTURES)
    write_pictures(Path("new"), 40)
    network = torchvision.models.resnet18().eval()
    torch.onnx.export(network, (pictures[:1],), "net.onnx", dynamo=False)
    first, *others = (run_tool(tool, f"out-{index}") for index, tool in enumerate(tools))
    for answers in others:
        print(f"{sum(one == other for one, other in zip(first, answers, strict=True))} of {len(first)} answers and confidences are equal")

    network.fc = torch.nn.Identity()
    network.requires_grad_(False)
    start = time.process_time()
    run_torch(torch.nn.Identity(), torch.cat([network(batch) for batch in pictures.split(BATCH)]), ROUNDS)
    print(f"PyTorch with stored features: {time.process_time() - start:.1f} s")
    start = time.process_time()
    run_torch(network, pictures, 1)
    print(f"PyTorch, {ROUNDS} times its first round: {ROUNDS * (time.process_time() - start):.0f} s")


if __name__ == "__main__":
    if len(sys.argv) < 3:
        sys.exit(__doc__)
    main(*sys.argv[1:])
