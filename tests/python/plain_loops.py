"""With one site, a script learns what its plain loop learns. The long check `own-loops` runs these tests of PyTorch and Keras."""

import unittest
from collections.abc import Callable
from types import SimpleNamespace
from typing import Any

import flameedge
import keras
import numpy as np
import torch
import torchvision
from one_site import one_site
from torch import Tensor, nn
from torch.utils.data import DataLoader

ROWS = torch.randn(24, 4, generator=torch.Generator().manual_seed(0))


def network() -> nn.Sequential:
    # Without a momentum, the statistics depend on the integer counter of the batches.
    return nn.Sequential(nn.Linear(4, 4), nn.BatchNorm1d(4, momentum=None), nn.Tanh(), nn.Dropout(0.3), nn.Linear(4, 4))


def train(net: nn.Module) -> None:
    optimizer = torch.optim.SGD(net.parameters(), 0.05)
    for rows in DataLoader(ROWS, batch_size=8, shuffle=True):
        optimizer.zero_grad()
        (net(rows) - rows).square().mean().backward()
        optimizer.step()


def score(net: nn.Module) -> dict[str, Any]:
    return {"rows": len(ROWS), "loss": sum((net(rows) - rows).square().mean() for rows in DataLoader(ROWS, batch_size=8))}


class Merging(nn.Linear):
    """Like a layer of LoRA, it adds a second weight to the first while it is in evaluation mode."""

    def __init__(self) -> None:
        super().__init__(4, 4)
        self.extra, self.is_merged = nn.Parameter(torch.eye(4)), False

    def train(self, mode: bool = True) -> "Merging":
        if mode == self.is_merged:
            self.weight.data += -self.extra.data if mode else self.extra.data
            self.is_merged = not mode
        return super().train(mode)

    def forward(self, rows: Tensor) -> Tensor:
        return super().forward(rows) + (0 if self.is_merged else rows @ self.extra.T)


class PyTorchTests(unittest.TestCase):
    def compare(
        self,
        change: Callable[[Any], Any] = lambda net: None,
        evaluate: Callable[[Any], Any] = lambda net: score(net.eval()),
        shared: Callable[[Any], Any] = lambda net: net,
    ) -> None:
        ends = []
        for is_plain in (True, False):
            torch.manual_seed(1)
            net = network()
            change(net)
            with one_site(rounds=3):
                for _ in range(3) if is_plain else flameedge.rounds(shared(net), len(ROWS), lambda net=net: evaluate(net)):
                    train(net)
            ends.append(net.state_dict())
        torch.testing.assert_close(*ends)

    def test_a_score_in_evaluation_mode(self) -> None:
        self.compare()

    def test_a_score_in_training_mode(self) -> None:
        self.compare(evaluate=score)

    def test_a_score_that_switches_gradients_off(self) -> None:
        self.compare(evaluate=lambda net: (torch.set_grad_enabled(False), score(net))[1])

    def test_a_layer_that_stays_in_evaluation_mode(self) -> None:
        self.compare(lambda net: net[1].eval())
        self.compare(lambda net: net[1].eval(), evaluate=lambda net: (score(net.eval()), net.train())[0])

    def test_a_layer_that_merges_its_weights_for_a_score(self) -> None:
        self.compare(lambda net: net.append(Merging()))

    def test_tied_weights(self) -> None:
        self.compare(lambda net: setattr(net[4], "weight", net[0].weight))

    def test_a_frozen_layer_does_not_travel_also_under_a_second_name(self) -> None:
        net = network()
        net[4].weight = net[0].requires_grad_(False).weight
        with one_site(rounds=1) as weights:
            for _ in flameedge.rounds(net, len(ROWS)):
                train(net)
        self.assertEqual(set(weights), {"1.weight", "1.bias", "1.running_mean", "1.running_var", "4.bias"})

    def test_a_frozen_layer_that_merges_its_weights_for_a_score(self) -> None:
        self.compare(lambda net: net.append(Merging())[-1].weight.requires_grad_(False))

    def test_a_spectral_norm(self) -> None:
        self.compare(lambda net: nn.utils.spectral_norm(net[4]))

    def test_a_module_with_get_weights(self) -> None:
        self.compare(lambda net: setattr(net, "get_weights", list))

    def test_a_part_of_a_network_and_a_dict_of_its_tensors(self) -> None:
        self.compare(shared=lambda net: net[0])
        self.compare(shared=lambda net: net.state_dict())

    def test_a_network_that_needs_its_version(self) -> None:
        with one_site(rounds=1):
            self.assertEqual(len(list(flameedge.rounds(torchvision.models.mnasnet0_5(num_classes=2), 1))), 1)

    def test_a_client_of_flower(self) -> None:
        def fit(arrays: list[Any], _: Any) -> tuple[list[Any], int, dict[str, Any]]:
            net.load_state_dict(dict(zip(net.state_dict(), map(torch.tensor, arrays), strict=True)))
            train(net)
            return [tensor.numpy() for tensor in net.state_dict().values()], len(ROWS), {}

        torch.manual_seed(1)
        plain = network()
        for _ in range(3):
            train(plain)
        torch.manual_seed(1)
        net = network()

        with one_site(rounds=3):
            flameedge.flower(SimpleNamespace(fit=fit, evaluate=lambda *_: (score(net.eval())["loss"], 1, {})), len(ROWS), model=net)

        torch.testing.assert_close(net.state_dict(), plain.state_dict())


class KerasTests(unittest.TestCase):
    def test_a_frozen_layer_and_the_base_of_lora_do_not_travel(self) -> None:
        layers = keras.layers
        stack = [layers.BatchNormalization(), layers.Dense(4, use_bias=False), layers.BatchNormalization()]
        net = keras.Sequential([keras.Input((4,)), *stack])
        net.layers[0].trainable = False
        net.layers[1].enable_lora(2)
        with one_site(rounds=0) as weights:
            list(flameedge.rounds(net, 1))
        names = sorted(name.split(".")[1] for name in weights)
        self.assertEqual(names, ["beta", "gamma", "lora_kernel_a", "lora_kernel_b", "moving_mean", "moving_variance"])

    def test_scores_with_and_without_dropout(self) -> None:
        rows, ends = ROWS.numpy(), []
        for is_plain in (True, False):
            keras.utils.set_random_seed(1)
            layers = keras.layers
            net = keras.Sequential([keras.Input((4,)), layers.Dense(4), layers.BatchNormalization(), layers.GaussianDropout(0.3)])
            net.compile(keras.optimizers.SGD(0.05, momentum=0.9), "mse")
            # The first call of fit or evaluate draws one more batch, to build the metrics.
            net.evaluate(rows, rows, verbose=0)

            def evaluate(net: Any = net) -> dict[str, Any]:
                return {"rows": len(rows), "loss": net.evaluate(rows, rows, verbose=0), "spread": net(rows, training=True).std()}

            with one_site(rounds=3):
                for _ in range(3) if is_plain else flameedge.rounds(net, len(rows), evaluate):
                    net.fit(rows, rows, batch_size=8, verbose=0)
            ends.append(np.concatenate([values.ravel() for values in net.get_weights()]))
        np.testing.assert_allclose(*ends, atol=1e-5)


if __name__ == "__main__":
    unittest.main()
