"""Tests of flameedge.py that need only NumPy. `PythonLoopTests` runs them, with the module on PYTHONPATH."""

import json
import random
import struct
import tempfile
import unittest
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import flameedge
import numpy as np
from one_site import one_site


class WithFile(unittest.TestCase):
    def setUp(self) -> None:
        self.path = Path(self.enterContext(tempfile.TemporaryDirectory()), "a.safetensors")

    def write(self, header: dict[str, Any], data: bytes) -> None:
        text = json.dumps(header).encode()
        self.path.write_bytes(struct.pack("<Q", len(text)) + text + data)


class FileTests(WithFile):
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


def classifier(*classes: Any) -> SimpleNamespace:
    return SimpleNamespace(classes_=np.array(classes), coef_=np.zeros((1, 2)), intercept_=np.zeros(1))


class ClassesTests(unittest.TestCase):
    def setUp(self) -> None:
        self.path = Path(self.enterContext(tempfile.TemporaryDirectory()), "a.safetensors")

    def test_a_file_fits_only_the_same_classes(self) -> None:
        flameedge.save(classifier(0, 1), self.path)

        flameedge.load(classifier(0.0, 1.0), self.path)
        for other in [(1, 2), (1, 0), ("leak", "ok"), (0, 1, 2)]:
            with self.assertRaisesRegex(ValueError, r"classes_ .* has \[0, 1\]"):
                flameedge.load(classifier(*other), self.path)

    def test_files_and_readers_without_classes_keep_working(self) -> None:
        plain = {"coef_": np.ones((1, 2)), "intercept_": np.ones(1)}
        model = classifier(0, 1)
        flameedge.save(plain, self.path)
        flameedge.load(model, self.path)
        model.coef_ += 1

        flameedge.save(model, self.path)
        flameedge.load(plain, self.path)

        self.assertEqual(plain["coef_"].tolist(), [[2, 2]])

    def test_a_fit_that_changes_the_classes_is_refused(self) -> None:
        model = classifier("leak", "ok")
        with one_site(), self.assertRaisesRegex(ValueError, "classes_ .*jam.*leak"):
            for _ in flameedge.rounds(model, rows=1):
                model.classes_ = np.array(["jam", "ok"])


class LoopTests(unittest.TestCase):
    def test_a_score_changes_neither_the_weights_nor_the_random_numbers(self) -> None:
        model = {"w": np.zeros(1)}

        def step() -> dict[str, int]:
            model["w"] += random.randrange(1000) + np.random.randint(1000)
            return {"rows": 1}

        ends = []
        with one_site(rounds=3):
            for loop in (range(3), flameedge.rounds(model, 1, evaluate=step)):
                model["w"][0] = 0
                random.seed(1)
                np.random.seed(1)
                for _ in loop:
                    step()
                ends.append(model["w"][0])

        self.assertEqual(ends[0], ends[1])

    def test_flower_takes_names_order_and_first_values_from_the_model(self) -> None:
        model = {"z": np.ones(1, "f4"), "a": np.ones(1, "f8")}
        client = SimpleNamespace(fit=lambda arrays, _: ([arrays[0] + 1, arrays[1] * 2], 1, {}))

        with one_site(rounds=3) as result:
            flameedge.flower(client, 1, model=model)

        self.assertEqual(result, {"z": 4, "a": 8})
        self.assertEqual(model, result)

    def test_flower_refuses_an_answer_that_does_not_fit(self) -> None:
        for answer, reason in [([], "0 arrays"), ([np.ones(1)], r"w with the shape \[1\]")]:
            with one_site(), self.assertRaisesRegex(ValueError, reason):
                flameedge.flower(SimpleNamespace(fit=lambda *_, answer=answer: (answer, 1, {})), 1, model={"w": np.ones(2)})

    def test_flower_asks_for_the_model_if_the_client_gives_no_arrays(self) -> None:
        for client in [SimpleNamespace(), SimpleNamespace(get_parameters=lambda _: [])]:
            with self.assertRaisesRegex(ValueError, "model="):
                flameedge.flower(client, 1)


class Layer:
    """The members of a layer of Keras that tell its frozen weights from its buffers."""

    def __init__(self, trainable: bool, kernel: bool = True, inner: tuple["Layer", ...] = ()) -> None:
        own = [] if inner else [Weight("kernel", trainable and kernel), Weight("statistic", False)]
        self.trainable, self.inner, self._trainable_variables = trainable, inner, own[:1]
        self.weights: list[Weight] = own + [one for layer in inner for one in layer.weights]
        self.trainable_weights = [one for one in self.weights if one.trainable]

    def get_weights(self) -> list[Any]:
        return [one.values for one in self.weights]

    def _flatten_layers(self) -> list["Layer"]:
        return [self, *(one for layer in self.inner for one in layer._flatten_layers())]


class Weight:
    def __init__(self, name: str, trainable: bool) -> None:
        self.name, self.trainable, self.values, self.shape = name, trainable, np.ones(2, "f4"), (2,)

    def numpy(self) -> Any:
        return self.values

    def assign(self, values: Any) -> None:
        self.values = values


class FrozenTests(WithFile):
    def test_a_file_lists_the_frozen_weights_and_the_buffers_of_layers(self) -> None:
        unfrozen_in_a_base = Layer(False, inner=(Layer(True),))
        flameedge.save(Layer(True, inner=(Layer(False), Layer(True, kernel=False), unfrozen_in_a_base)), self.path)

        (length,) = struct.unpack("<Q", self.path.read_bytes()[:8])
        metadata = json.loads(self.path.read_bytes()[8 : 8 + length])["__metadata__"]

        self.assertEqual(json.loads(metadata["flameedge.frozen"]), ["0.kernel", "1.statistic", "2.kernel"])
        self.assertEqual(json.loads(metadata["flameedge.buffers"]), ["3.statistic", "5.statistic"])

    def test_a_file_without_its_base_loads_only_into_a_model_with_that_base(self) -> None:
        # The hashes of eight and of sixteen zero bytes, from sha256sum.
        omitted = json.dumps({"floats": "af5570f5a1810b7af78caf4bc70a660f", "codes": "374708fff7719dd5979ec875d56cd228"})
        metadata = {"flameedge.frozen": '["floats", "codes"]', "flameedge.omitted": omitted}
        self.write({"__metadata__": metadata, "w": {"dtype": "F32", "shape": [], "data_offsets": [0, 4]}}, struct.pack("<f", 2))
        model = {"w": np.zeros(()), "floats": np.zeros(2, "f2"), "codes": np.zeros(2, "u1")}

        flameedge.load(model, self.path)

        self.assertEqual(model["w"], 2)
        for other in [{**model, "codes": np.ones(2, "u1")}, {"w": model["w"], "floats": model["floats"]}]:
            with self.assertRaisesRegex(ValueError, "leaves out the frozen tensor codes"):
                flameedge.load(other, self.path)

    def test_a_round_may_round_a_frozen_weight_but_not_train_it(self) -> None:
        model = Layer(True, inner=(Layer(False), Layer(True)))
        with one_site(), self.assertRaisesRegex(ValueError, "0.kernel has changed"):
            for turn in flameedge.rounds(model, rows=1):
                model.weights[0].values += 2e-7 if turn.number < 3 else 1e-4
        self.assertEqual(turn.number, 3)

    def test_one_changed_value_of_an_unfrozen_weight_is_found(self) -> None:
        model = Layer(True, inner=(Layer(False), Layer(True)))
        table = model.weights[0]
        table.values, table.shape = np.ones(100_000, "f4"), (100_000,)
        with one_site(), self.assertRaisesRegex(ValueError, "0.kernel has changed"):
            for turn in flameedge.rounds(model, rows=1):
                model.trainable_weights.append(table)
                table.values[1] += turn.number - 1
        self.assertEqual(turn.number, 2)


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
