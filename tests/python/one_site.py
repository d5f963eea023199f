"""Stands in for a job with one site, so that a test can run `flameedge.rounds` in its own process."""

import contextlib
import json
from collections.abc import Iterator
from typing import Any
from unittest import mock

import flameedge


@contextlib.contextmanager
def one_site(rounds: int = 3) -> Iterator[dict[str, Any]]:
    """Scores before each round and after the last. Yields a dict that receives the job's weights."""
    weights: dict[str, Any] = {}
    answers: list[Any] = []

    def copy(tensors: dict[str, Any]) -> dict[str, Any]:
        return {name: values.copy() for name, values in tensors.items()}

    def requests() -> Iterator[tuple[dict[str, Any], dict[str, Any]]]:
        yield {"do": "save"}, {}
        (hello, _), (saved, first) = answers
        frozen = json.loads(saved.get("flameedge.frozen", "[]"))
        yield {**saved, "do": "load", "frozen": frozen}, first
        weights.update({name: values.astype("f4") for name, values in first.items() if values.dtype.kind == "f" and name not in frozen})
        terms = {"seed": 0, "learning_rate": 0.1, "epochs": 1, "batch_size": None, "proximal": 0}
        for number in range(rounds + 1):
            if number > 0:
                yield {"do": "train", "number": number, **terms}, copy(weights)
                if changed := answers[-1][0]["changed"]:
                    raise ValueError(f"{changed} has changed")
                for name, change in answers[-1][1].items():
                    weights[name] += change
            if hello["can_evaluate"]:
                yield {"do": "evaluate"}, copy(weights)
        yield {"do": "end"}, {}

    asked = requests()
    with mock.patch.multiple(
        flameedge,
        _connect=contextlib.nullcontext,
        _receive=lambda *_: next(asked),
        _send=lambda _, tensors, message, metadata=None: answers.append((metadata or message, copy(tensors))),
    ):
        yield weights
