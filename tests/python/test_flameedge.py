"""Tests of flameedge.py that need only NumPy. `PythonLoopTests` runs them, with the module on PYTHONPATH."""

import json
import struct
import tempfile
import unittest
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import flameedge
import numpy as np


class FileTests(unittest.TestCase):
    def setUp(self) -> None:
        self.path = Path(self.enterContext(tempfile.TemporaryDirectory()), "a.safetensors")

    def write(self, header: dict[str, Any], data: bytes) -> None:
        text = json.dumps(header).encode()
        self.path.write_bytes(struct.pack("<Q", len(text)) + text + data)

    def test_all_types_and_shapes_come_back_in_place(self) -> None:
        saved = {
            "half": np.array([1.5, -2], "f2"),
            "transposed": np.arange(6.0).reshape(2, 3).T,
            "scalar": np.array(2**40 + 1),
            "flags": np.array([True, False, True]),
            "empty": np.zeros((0, 3), "f4"),
        }
        model = {name: np.zeros_like(values) for name, values in saved.items()}
        arrays = list(model.values())

        flameedge.save(saved, self.path)
        flameedge.load(model, self.path)

        for before, after, wanted in zip(arrays, model.values(), saved.values(), strict=True):
            self.assertIs(before, after)
            np.testing.assert_array_equal(after, wanted)

    def test_each_saved_tensor_is_aligned(self) -> None:
        flameedge.save({"byte": np.zeros(1, "u1"), "odd": np.zeros(3, "f4"), "wide": np.zeros(1, "i8")}, self.path)

        (length,) = struct.unpack("<Q", self.path.read_bytes()[:8])
        header = json.loads(self.path.read_bytes()[8 : 8 + length])

        self.assertEqual(length % 8, 0)
        self.assertEqual({name: entry["data_offsets"][0] for name, entry in header.items()}, {"wide": 0, "odd": 8, "byte": 20})

    def test_bfloat16_is_read(self) -> None:
        self.write({"w": {"dtype": "BF16", "shape": [2], "data_offsets": [0, 4]}}, bytes.fromhex("C03F20C0"))
        model = {"w": np.zeros(2), "local": np.ones(1)}

        flameedge.load(model, self.path)

        self.assertEqual([*model["w"], *model["local"]], [1.5, -2.5, 1])

    def test_a_linear_model_gets_its_coefficients_and_its_plain_intercept(self) -> None:
        model = SimpleNamespace(coef_=np.zeros(2), intercept_=0.0)

        flameedge.save(SimpleNamespace(coef_=np.array([1.0, 2.0]), intercept_=np.float64(3)), self.path)
        flameedge.load(model, self.path)

        self.assertEqual([*model.coef_, model.intercept_], [1, 2, 3])

    def test_a_file_that_does_not_fit_changes_nothing(self) -> None:
        flameedge.save({"a": np.ones(1), "w": np.ones(2)}, self.path)
        for model, reason in [({"a": np.zeros(1)}, "no tensor of this name"), ({"a": np.zeros(1), "w": np.zeros(3)}, r"shape \[3\]")]:
            with self.assertRaisesRegex(ValueError, reason):
                flameedge.load(model, self.path)
            self.assertEqual(model["a"][0], 0)

    def test_a_cut_file_is_refused(self) -> None:
        flameedge.save({"w": np.ones(2)}, self.path)
        whole = self.path.read_bytes()
        for length in range(len(whole)):
            self.path.write_bytes(whole[:length])
            with self.assertRaisesRegex(ValueError, "not a whole safetensors file"):
                flameedge.load({"w": np.zeros(2)}, self.path)


class WithoutAgentTests(unittest.TestCase):
    def test_rounds_names_the_command_that_starts_a_script(self) -> None:
        self.assertEqual((flameedge.data, flameedge.settings), (None, {}))
        with self.assertRaisesRegex(RuntimeError, "--trainer"):
            next(flameedge.rounds({"w": np.zeros(1)}, rows=1))

    def test_another_kind_of_model_is_named(self) -> None:
        with self.assertRaisesRegex(TypeError, "a list is not a PyTorch module"):
            next(flameedge.rounds([np.zeros(1)], rows=1))


if __name__ == "__main__":
    unittest.main()
