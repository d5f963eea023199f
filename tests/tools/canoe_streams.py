"""Writes the stream W1 and the networks for ./test long canoe-paper. Needs numpy, torch, onnx and keras.

    python3 canoe_streams.py DATA OUT SEED...

OUT/DATASET-SEED gets a stream for each of five sites, the test rows, and the networks as ONNX files.
"""
import gzip
import os
import sys
import warnings
from pathlib import Path

os.environ["KERAS_BACKEND"] = "torch"

import keras
import numpy
import torch
from torch import nn

BATCH = 16
TARGET_BATCHES, HELPER_BATCHES, CHANGED_BATCHES, FILE_BATCHES = 150, 450, 120, 300
TEST_ROWS = 40

# No sample belongs to two parts. The last part serves the trained files and the sites 2 to 4.
TEST, TARGET, HELPER, OTHERS = range(4)


def read_mnist(data):
    def content(name, header):
        return numpy.frombuffer(gzip.decompress((data / "mnist" / f"t10k-{name}-ubyte.gz").read_bytes()), "u1", offset=header)

    labels = content("labels-idx1", 8)
    return content("images-idx3", 16).reshape(-1, 1, 28, 28) / 255, labels, parts_in_turn(len(labels), [1, 3, 4, 2])


def read_digits(data):
    table = numpy.loadtxt(data / "digits" / "digits.csv.gz", delimiter=",", skiprows=1)
    parts = numpy.random.default_rng(1).permutation(parts_in_turn(len(table), [2, 2, 3, 1]))
    return table[:, :64].reshape(-1, 8, 8) / 8 - 1, table[:, 64], parts


def read_gearbox(data):
    """Windows of 256 raw samples. The eight classes are four sensors, with a healthy or a broken tooth."""
    names = ["load-0", "load-80", "test"]
    table = numpy.vstack([numpy.loadtxt(data / "plants" / "gearbox" / f"{name}.csv.gz", str, delimiter=",", skiprows=1) for name in names])
    rows, labels, parts = [], [], []
    for label in range(8):
        sensor, is_broken = divmod(label, 2)
        signal = table[(table[:, 4] != "healthy") == is_broken, sensor].astype(float) / 5
        for number, block in enumerate(signal[: len(signal) // 1024 * 1024].reshape(-1, 1024)):
            windows = numpy.lib.stride_tricks.sliding_window_view(block, 256)[::96]
            rows.extend(windows[:, None])
            labels.extend([label] * len(windows))
            parts.extend([number % 4] * len(windows))
    return numpy.array(rows), numpy.array(labels), numpy.array(parts)


def parts_in_turn(count, shares):
    return numpy.resize(numpy.repeat(range(4), shares), count)


def layer(axes, inputs, outputs, size, stride):
    convolution, normalization = (nn.Conv1d, nn.BatchNorm1d) if axes == 1 else (nn.Conv2d, nn.BatchNorm2d)
    return nn.Sequential(convolution(inputs, outputs, size, stride, padding=size // 2, bias=False), normalization(outputs))


def signal_network(classes=8):
    front = [layer(1, 1, 16, 15, 4), nn.ReLU(), layer(1, 16, 32, 5, 4), nn.ReLU(), layer(1, 32, 48, 5, 2), nn.ReLU()]
    return nn.Sequential(*front, nn.AdaptiveAvgPool1d(1), nn.Flatten(), nn.Linear(48, classes))


def large_network():
    """A million parameters. Nearly all are in the front, because the dense layers have batch normalization."""
    convolutions = [layer(2, 1, 16, 5, 2), nn.ReLU(), layer(2, 16, 32, 3, 2), nn.ReLU(), nn.Flatten()]
    dense = [nn.Linear(1568, 560), nn.BatchNorm1d(560), nn.ReLU(), nn.Linear(560, 256), nn.BatchNorm1d(256), nn.ReLU()]
    return nn.Sequential(*convolutions, *dense, nn.Linear(256, 10))


class ResidualNetwork(nn.Module):
    def __init__(self):
        super().__init__()
        self.stem = nn.Sequential(layer(2, 1, 8, 5, 2), nn.ReLU(), layer(2, 8, 16, 3, 2), nn.ReLU())
        self.block = nn.Sequential(layer(2, 16, 16, 3, 1), nn.ReLU(), layer(2, 16, 16, 3, 1))
        self.rest = nn.Sequential(nn.ReLU(), layer(2, 16, 24, 3, 2), nn.ReLU(), nn.Flatten())
        self.head = nn.Sequential(nn.Linear(384, 32), nn.ReLU(), nn.Linear(32, 10))

    def forward(self, pictures):
        found = self.stem(pictures)
        return self.head(self.rest(found + self.block(found)))


class Transformer(nn.Module):
    def __init__(self):
        super().__init__()
        self.tokens = nn.Linear(8, 32)
        self.positions = nn.Parameter(0.1 * torch.randn(8, 32))
        self.encoder = nn.TransformerEncoderLayer(32, nhead=2, dim_feedforward=64, dropout=0, activation="gelu", batch_first=True)
        self.head = nn.Linear(32, 10)

    def forward(self, pictures):
        return self.head(self.encoder(self.tokens(pictures.transpose(1, 2)) + self.positions).mean(dim=1))


def keras_network():
    layers = keras.layers
    convolutions = [layers.Conv2D(width, size, strides=2, activation="relu") for width, size in [(16, 5), (32, 3), (32, 3)]]
    head = [layers.Flatten(), layers.Dense(32, activation="relu"), layers.Dense(10)]
    return keras.Sequential([keras.Input((1, 28, 28)), layers.Reshape((28, 28, 1)), *convolutions, *head])


# The first network of a dataset is also written after some training.
DATASETS = {
    "gearbox": (read_gearbox, {"cnn-1d": signal_network}),
    "mnist": (read_mnist, {"residual": ResidualNetwork, "keras": keras_network, "large": large_network}),
    "digits": (read_digits, {"transformer": Transformer}),
}


def export(network, example, path):
    torch.onnx.export(network, example, path, input_names=["x"], dynamic_axes={"x": {0: "rows"}},
                      dynamo=False, training=torch.onnx.TrainingMode.TRAINING, do_constant_folding=False)


def train(network, rows, labels):
    optimizer = torch.optim.SGD(network.parameters(), lr=0.02, momentum=0.9, weight_decay=1e-4)
    for some, answers in zip(rows.split(2 * BATCH), labels.split(2 * BATCH)):
        optimizer.zero_grad()
        nn.functional.cross_entropy(network(some), answers).backward()
        optimizer.step()


def write(folder, rows, labels, parts, networks, seed):
    generator = numpy.random.default_rng(seed)
    order = generator.permutation(labels.max() + 1).tolist()
    end = 8 if len(order) == 10 else 7
    new, old, extra = order[:2], order[2:end], order[end:]

    def pool(part, label):
        return numpy.flatnonzero((parts == part) & (labels == label))

    def draw(part, classes, batches):
        pools = {label: pool(part, label) for label in classes}
        return [generator.choice(pools[label]) for label in generator.choice(classes, batches * BATCH)]

    whole = HELPER_BATCHES + CHANGED_BATCHES
    chosen = {
        "site-0": draw(TARGET, old, TARGET_BATCHES) + draw(TARGET, old + new, CHANGED_BATCHES),
        "site-1": draw(HELPER, new + old[:-2] + extra, whole),
        "site-2": draw(OTHERS, old[:-1] + extra, whole),
        "site-3": draw(OTHERS, new[:1] + old[1:], whole),
        "site-4": draw(OTHERS, new[1:] + extra + old[1:4], whole),
        "test": [row for label in new + old for row in generator.permutation(pool(TEST, label))[:TEST_ROWS]],
    }
    folder.mkdir(parents=True, exist_ok=True)
    for name, places in chosen.items():
        numpy.savez(folder / name, x=rows[places], y=labels[places])

    earlier = draw(OTHERS, old, 2 * FILE_BATCHES)
    samples, answers = torch.from_numpy(rows[earlier]), torch.from_numpy(labels[earlier])
    for number, (name, create) in enumerate(networks.items()):
        keras.utils.set_random_seed(seed)  # It seeds PyTorch too.
        network = create()
        export(network, samples[:BATCH], folder / f"{name}.onnx")
        if number == 0:
            train(network, samples, answers)
            export(network, samples[:BATCH], folder / f"{name}-trained.onnx")


def main(data, out, *seeds):
    warnings.simplefilter("ignore")
    torch.set_num_threads(1)
    for name, (read, networks) in DATASETS.items():
        rows, labels, parts = read(Path(data))
        for seed in seeds:
            write(Path(out) / f"{name}-{seed}", rows.astype("f4"), labels.astype("i8"), parts, networks, int(seed))


if __name__ == "__main__":
    if len(sys.argv) < 4:
        sys.exit(__doc__)
    main(*sys.argv[1:])
