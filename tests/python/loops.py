"""The trainer of the long check `own-loops`. The setting `kind` chooses its library. A data file holds its number of rows."""

import time
from collections.abc import Callable
from pathlib import Path
from typing import Any, NamedTuple

import flameedge
import numpy as np
import torch
from torch import nn


class Task(NamedTuple):
    new: Callable[[], Any]
    train: Callable[[Any, int], Any]
    loss: Callable[[Any, int], float]


def rows_of(count: int) -> tuple[Any, Any]:
    x = np.random.default_rng(count).normal(size=(count, 5)).astype("f4")
    return x, x[:, :1] - x[:, 1:2]


def new_torch() -> nn.Module:
    return nn.Sequential(nn.Linear(5, 7), nn.BatchNorm1d(7), nn.Tanh(), nn.Linear(7, 1))


def torch_loss(net: Any, count: int) -> torch.Tensor:
    x, y = (torch.from_numpy(values).to(net[0].weight.dtype) for values in rows_of(count))
    return nn.functional.mse_loss(net(x), y)


def train_torch(net: Any, count: int) -> None:
    optimizer = torch.optim.SGD(net.train().parameters(), 0.05)
    for _ in range(3):
        optimizer.zero_grad()
        torch_loss(net, count).backward()
        optimizer.step()


def new_keras() -> Any:
    import keras

    layers = [keras.Input((5,)), keras.layers.Dense(7, "tanh"), keras.layers.BatchNormalization(momentum=0.5), keras.layers.Dense(1)]
    net = keras.Sequential(layers)
    net.compile(keras.optimizers.SGD(0.05), "huber")
    return net


def new_linear() -> Any:
    from sklearn.linear_model import SGDRegressor

    return SGDRegressor(learning_rate="constant", eta0=0.01, shuffle=False).partial_fit(np.zeros((1, 5), "f4"), [0.0])


def linear_loss(model: Any, count: int) -> float:
    x, y = rows_of(count)
    return float(np.mean((model.predict(x) - y[:, 0]) ** 2))


TASKS = {
    "pytorch": Task(new_torch, train_torch, lambda net, count: torch_loss(net.eval(), count).item()),
    "bfloat16": Task(lambda: new_torch().bfloat16(), train_torch, lambda net, count: torch_loss(net.eval(), count).item()),
    "keras": Task(
        new_keras,
        lambda net, count: net.fit(*rows_of(count), batch_size=count, epochs=3, shuffle=False, verbose=0),
        lambda net, count: float(net.evaluate(*rows_of(count), verbose=0)),
    ),
    "scikit-learn": Task(new_linear, lambda model, count: model.partial_fit(rows_of(count)[0], rows_of(count)[1][:, 0]), linear_loss),
}


def large_model() -> nn.Module:
    return nn.Sequential(*[nn.Linear(1000, 1000, bias=False) for _ in range(25)])


def time_handovers() -> None:
    """Prints the seconds from the first bytes of each request to the last byte of its answer. The loop does nothing."""
    module: Any = flameedge
    fill, send, began = module._fill, module._send, [0.0]

    def timed_fill(file: Any, room: Any) -> None:
        fill(file, room)
        if isinstance(room, bytearray) and len(room) == 8:
            began[0] = time.perf_counter()

    def timed_send(pipe: Any, tensors: Any, *message: Any) -> None:
        send(pipe, tensors, *message)
        if tensors:
            print("handover", time.perf_counter() - began[0])

    module._fill, module._send = timed_fill, timed_send
    for _ in flameedge.rounds(large_model(), rows=1):
        pass


def main() -> None:
    if flameedge.settings["kind"] == "large":
        time_handovers()
        return
    task, count = TASKS[str(flameedge.settings["kind"])], int(Path(str(flameedge.data)).read_text())
    model = task.new()
    for _ in flameedge.rounds(model, rows=count, evaluate=lambda: {"rows": count, "loss": task.loss(model, count)}):
        task.train(model, count)


if __name__ == "__main__":
    main()
