"""The trainer of `PythonLoopTests`. Each round moves the weights half the way to a tenth of the rows, which its data file holds."""

import os
import time
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import flameedge
import numpy as np

rows = int(Path(str(flameedge.data)).read_text())
how = flameedge.settings.get("how")
weights = {"w": np.zeros(2, "f2" if how == "half" else "f4"), "seen": np.array(7)}


class Client:
    def get_parameters(self, config: Any) -> list[Any]:
        return [weights["w"]]

    def fit(self, parameters: list[Any], config: Any) -> tuple[list[Any], int, dict[str, Any]]:
        return [(parameters[0] + rows / 10) / 2], rows, {}

    def evaluate(self, parameters: list[Any], config: Any) -> tuple[float, int, dict[str, Any]]:
        return 0.5, rows, {"weight": parameters[0][0], "note": config["how"]}


if how == "flower":
    flameedge.flower(Client(), rows)
elif how == "classes":
    linear = SimpleNamespace(classes_=["jam" if rows == 20 else "leak", "ok"], coef_=np.zeros((1, 2)), intercept_=np.zeros(1))
    for _ in flameedge.rounds(linear, rows):
        linear.coef_ += 1
else:
    for round in flameedge.rounds(weights, rows, lambda: {"rows": rows, "loss": 0.5, "weight": weights["w"][0]}):
        if how == "raises":
            raise ValueError("a secret row")
        if how == "hangs" and rows == 20:
            worker = os.fork()
            if worker:
                print("hanging", os.getpid(), worker)
            time.sleep(600)
        if how == "reads":
            print(round.epochs, round.batch_size)
        if how != "half":
            weights["w"] = (weights["w"] + rows / 10) / 2
        weights["seen"] += 1
        round.report(loss=round.number)
