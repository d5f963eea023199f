"""Lets a training script take part in a FlameEdge job of `kind: own`. It needs only NumPy.

    for round in flameedge.rounds(net, rows=len(data), evaluate=test):
        round.report(loss=train(net, data))

A model is a PyTorch module, a Keras model, a fitted linear model of scikit-learn, or a dict of arrays.
FlameEdge puts this file on the path of each script that it starts. Copy it to use `save` and `load` elsewhere.
"""

from __future__ import annotations

import contextlib
import functools
import gc
import hashlib
import io
import json
import math
import numbers
import os
import random
import shutil
import signal
import socket
import struct
import sys
import threading
from collections.abc import Callable, Iterator, Mapping, MutableMapping
from typing import IO, Any, NoReturn, cast

import numpy as np
from numpy.typing import NDArray

__all__ = ["Round", "data", "flower", "load", "rounds", "save", "settings"]

_Arrays = dict[str, NDArray[Any]]

_PROTOCOL = 1
_MAX_HEADER_BYTES = 16 << 20
_BUFFER_BYTES = 1 << 20
# The classes are metadata of a file, because older copies of this module refuse a tensor that they do not know.
_CLASSES = "classes_"
_FROZEN = "flameedge.frozen"
_BUFFERS = "flameedge.buffers"
_OMITTED = "flameedge.omitted"
# Training changes nearly all values of a tensor, so a sample shows it. A hash of a large base would delay each round.
_SAMPLE_VALUES = 4096
# A layer of LoRA may merge its weights and separate them again, which rounds them. This is a share of the largest value.
_ROUNDING = 1e-6
_TYPES = {
    "F64": "<f8", "F32": "<f4", "F16": "<f2", "I64": "<i8", "I32": "<i4", "I16": "<i2", "I8": "|i1",
    "U64": "<u8", "U32": "<u4", "U16": "<u2", "U8": "|u1", "BOOL": "|b1",
}  # fmt: skip
_TYPE_NAMES = {form: name for name, form in _TYPES.items()}

_site = json.loads(os.environ.get("FLAMEEDGE_SITE", "{}"))

data: str | None = _site.get("data")
"""The full path of this worker's dataset, or None."""

settings: dict[str, str | int | float | bool | None] = _site.get("settings", {})
"""The job's `model.settings`. The job's author writes them, so check them before they become a path or a command."""

# The variable is removed, so that the workers which a loader spawns do not take themselves for the trainer.
_pipe = os.environ.pop("FLAMEEDGE_PIPE", None)

# The temporary folder that FlameEdge has made for this process. It holds only the pipe and this module.
_folder = os.environ.pop("FLAMEEDGE_FOLDER", "")


class Round:
    """What the job asks of the loop in one round."""

    def __init__(self, request: Mapping[str, Any]) -> None:
        self.number: int = request["number"]
        """The round's number, from 1."""
        self.seed: int = request["seed"]
        """A seed below 2**31 for this worker and round."""
        self._request = request
        self._proximal = float(request["proximal"])
        self._has_read_proximal = False
        self._numbers: dict[str, float | None] = {}

    @functools.cached_property
    def learning_rate(self) -> float:
        """The job's rate, after its decay."""
        return float(self._request["learning_rate"])

    @functools.cached_property
    def epochs(self) -> int:
        """The job's number of passes over the rows."""
        return cast(int, self._request["epochs"])

    @functools.cached_property
    def batch_size(self) -> int | None:
        """None for all rows."""
        return cast("int | None", self._request["batch_size"])

    @property
    def proximal(self) -> float:
        """FedProx's mu. Above 0, the loop must add mu / 2 times the squared distance from the round's first weights to its loss."""
        self._has_read_proximal = True
        return self._proximal

    def report(self, loss: Any = None, steps: Any = None) -> None:
        """Gives the mean training loss and the number of steps. `power-of-choice` needs the first, and `fednova` the second."""
        given = {"loss": loss, "steps": steps}
        self._numbers.update(_numbers({name: value for name, value in given.items() if value is not None}))

    def _answer(self) -> dict[str, Any]:
        # A cached property becomes an attribute when the loop reads it.
        read = [name for name in ("learning_rate", "epochs", "batch_size") if name in vars(self)]
        return {"numbers": self._numbers, "has_read_proximal": self._has_read_proximal, "read": read}


def rounds(model: Any, rows: int, evaluate: Callable[[], Mapping[str, Any]] | None = None) -> Iterator[Round]:
    """Yields each round of the job, with the round's weights in `model`. Train the model in place.

    After the last round of a completed job, `model` holds the job's result.
    `rows` is the number of rows that the loop learns from. It is the weight of this worker's updates.
    `evaluate` scores the model, and returns a dict with `rows` and any numbers. It has no effect on the training.
    """
    hello = {"protocol": _PROTOCOL, "rows": int(rows), "can_evaluate": evaluate is not None, "group": _group(), **_describe(model)}
    with _connect() as pipe:
        _send(pipe, {}, hello)
        # These arrays are used again in each round, because new memory would take longer than the transfer.
        values: _Arrays = {}
        classes, has_first_weights = None, False
        frozen: dict[str, str] = {}
        while True:
            request, received = _receive(pipe, values)
            if request["do"] == "end":
                return
            if request["do"] == "save":
                _send(pipe, _aligned(model), {}, _metadata(model))
                continue

            _put(model, received)
            if request["do"] == "load":
                # The second load brings the job's result.
                if not has_first_weights:
                    classes, has_first_weights = request.get(_CLASSES), True
                    if classes is None and _classes(model) is not None:
                        print("classes_ is not compared with other sites: the first weights came without it. flameedge.save writes it")
                    _require_classes(model, classes, "the file of the first weights")
                hashes = _hashes(model, request.get("frozen") or [])
                frozen = frozen or hashes
                _send(pipe, {}, {"numbers": {}, "hashes": hashes})
                continue

            values = received
            if request["do"] == "evaluate" and evaluate is not None:
                with _without_trace(model, values):
                    score = _numbers(evaluate())
                _send(pipe, {}, {"numbers": score})
                continue

            # The answer is after minus before, both in the model's precision. Otherwise rounding would count as training.
            _copy_out(model, values)
            samples = _samples(model, list(frozen))
            turn = Round(request)
            yield turn
            changed = _first_changed(model, samples) or _first_trained(model, frozen)
            _require_classes(model, classes, "the file of the first weights")
            _subtract_from(model, values)
            _send(pipe, values, {"changed": changed, **turn._answer()})


def flower(client: Any, rows: int, model: Any = None) -> None:
    """Runs an object with the methods of Flower's NumPyClient until the job ends. Its `config` is `settings`.

    `model` gives the names, the order and the first values of the arrays. Without it, they are those of `get_parameters`, numbered.
    """
    has_network = model is not None
    if not has_network:
        first = client.get_parameters(dict(settings)) if hasattr(client, "get_parameters") else []
        model = {f"{place:04}": np.array(values) for place, values in enumerate(first)}
        if not model:
            raise ValueError("the client gives no arrays with get_parameters; name its network: flameedge.flower(client, rows, model=net)")
    shapes = _describe(model)["shapes"]

    def arrays() -> list[NDArray[Any]]:
        return [_array(tensor).copy() for tensor in _tensors(model).values()]

    def evaluate() -> dict[str, Any]:
        loss, count, metrics = client.evaluate(arrays(), dict(settings))
        return {**{name: value for name, value in metrics.items() if isinstance(value, numbers.Real)}, "loss": loss, "rows": count}

    for turn in rounds(model, rows, evaluate if hasattr(client, "evaluate") else None):
        returned, _, metrics = client.fit(arrays(), dict(settings))
        if len(returned) != len(shapes):
            raise ValueError(f"fit has returned {len(returned)} arrays, but it was given {len(shapes)}; return all, in the same order")
        trained = {name: np.array(returned[place]) for place, name in enumerate(shapes)}
        _require_fit(model, trained, "the answer of fit")
        _put(model, trained)
        turn.report(loss=metrics.get("loss"), steps=metrics.get("steps"))
    if not has_network and hasattr(client, "evaluate"):
        # Only this method lets a client load the result without training it.
        evaluate()


def save(model: Any, path: str | os.PathLike[str]) -> None:
    """Writes all tensors of a model as a safetensors file, such as a job's `model.path`.

    The file names the tensors that are frozen at this moment. A job does not send them, so each site needs the same values.
    """
    tensors = _aligned(model)
    with open(path, "wb") as file:
        _write(file, tensors, _metadata(model))


def load(model: Any, path: str | os.PathLike[str]) -> None:
    """Loads a safetensors file, such as `model.safetensors`. Each tensor must fit the model. Its other tensors keep their values."""
    with open(path, "rb") as file:
        try:
            message, tensors = _read(file, {})
        except (EOFError, KeyError, TypeError, ValueError) as error:
            raise ValueError(f"{path} is not a whole safetensors file") from error

    _require_classes(model, message.get(_CLASSES), str(path))
    _require_fit(model, tensors, str(path))
    _require_base(model, message.get(_OMITTED) or {}, str(path))
    _put(model, tensors)


def _require_fit(model: Any, tensors: _Arrays, source: str) -> None:
    shapes = _describe(model)["shapes"]
    for name, values in tensors.items():
        if shapes.get(name) != list(values.shape):
            found = f"has it with the shape {shapes[name]}" if name in shapes else "has no tensor of this name"
            raise ValueError(f"{source} has the tensor {name} with the shape {list(values.shape)}, but the model {found}")


def _require_base(model: Any, omitted: Mapping[str, str], source: str) -> None:
    own = _hashes(model, list(omitted))
    for name, wanted in omitted.items():
        if own.get(name) != wanted:
            raise ValueError(
                f"{source} leaves out the frozen tensor {name}, and the model does not have the values that the job used; "
                "load the job's first weights before this file"
            )


def _metadata(model: Any) -> dict[str, str | None]:
    found = {_CLASSES: _classes(model)}
    if (kinds := _frozen_and_buffers(model)) is not None:
        found[_FROZEN], found[_BUFFERS] = (json.dumps([name for name in _tensors(model) if name in kind]) for kind in kinds)
    return found


def _frozen_and_buffers(model: Any) -> tuple[set[str], set[str]] | None:
    """The names of the frozen tensors and of the buffers. None for a model whose framework has no such kinds."""
    if _is_torch(model) and hasattr(model, "named_parameters"):
        # A tied tensor has several names.
        frozen = {name for name, one in model.named_parameters(remove_duplicate=False) if not one.requires_grad}
        return frozen, {name for name, _ in model.named_buffers(remove_duplicate=False)}
    if not hasattr(model, "_flatten_layers"):
        return None

    # Keras lists both kinds as not trainable. A buffer was created that way, and its layer still learns. Inner layers come last.
    is_buffer = {}
    for layer in model._flatten_layers():
        created_trainable = {id(one) for one in getattr(layer, "_trainable_variables", [])}
        is_buffer.update({id(one): layer.trainable and id(one) not in created_trainable for one in layer.weights})
    learned = {id(one) for one in model.trainable_weights}
    others = {name: is_buffer[id(one)] for name, one in _tensors(model).items() if id(one) not in learned}
    buffers = {name for name in others if others[name]}
    return set(others) - buffers, buffers


def _hashes(model: Any, names: list[str]) -> dict[str, str]:
    """The first half of the SHA-256 of each named tensor that the model has, as float32 or int64."""
    tensors, found = _tensors(model), {}
    for name in filter(tensors.__contains__, names):
        values, digest = _array(tensors[name]).reshape(-1), hashlib.sha256()
        for at in range(0, values.size, _BUFFER_BYTES):
            digest.update(_bytes(values[at : at + _BUFFER_BYTES].astype("<f4" if values.dtype.kind == "f" else "<i8", copy=False)))
        found[name] = digest.hexdigest()[:32]
    return found


def _samples(model: Any, names: list[str]) -> _Arrays:
    tensors, found = _tensors(model) if names else {}, {}
    for name in names:
        # PyTorch takes the sample on the tensor's own device.
        values = (tensors[name] if hasattr(tensors[name], "copy_") else _array(tensors[name])).reshape(-1)
        found[name] = _array(values[:: len(values) // _SAMPLE_VALUES | 1]).astype("<f8")
    return found


def _first_changed(model: Any, samples: _Arrays) -> str | None:
    for name, after in _samples(model, list(samples)).items():
        before = samples[name]
        rounding = _ROUNDING * np.abs(before[np.isfinite(before)]).max(initial=0)
        if after.shape != before.shape or not np.allclose(after, before, rtol=0, atol=rounding, equal_nan=True):
            return name
    return None


def _first_trained(model: Any, hashes: Mapping[str, str]) -> str | None:
    """Compares all values of the tensors that the loop has unfrozen. A sample can miss the few rows that an embedding has learned."""
    kinds = _frozen_and_buffers(model) if hashes else None
    unfrozen = [name for name in hashes if kinds is not None and name not in kinds[0]]
    return next((name for name, found in _hashes(model, unfrozen).items() if found != hashes[name]), None)


def _classes(model: Any) -> str | None:
    """The classes of a classifier of scikit-learn, as JSON."""
    return json.dumps(np.asarray(model.classes_).tolist(), default=str) if hasattr(model, "classes_") else None


def _require_classes(model: Any, wanted: str | None, source: str) -> None:
    """Each `fit` of scikit-learn numbers the classes that it sees, so equal shapes can stand for different classes."""
    own = _classes(model)
    if wanted is not None and own is not None and json.loads(own) != json.loads(wanted):
        raise ValueError(
            f"the model's classes_ are {own}, but {source} has {wanted}; "
            "give each model all classes, such as with partial_fit(x, y, classes=ALL)"
        )


@contextlib.contextmanager
def _without_trace(model: Any, values: _Arrays) -> Iterator[None]:
    """Undoes what a score does to the next round and to the result. `values` are the weights that the model holds."""
    torch, keras = sys.modules.get("torch"), sys.modules.get("keras")
    with contextlib.ExitStack() as undo:
        # In training mode, a score moves the statistics and the counter of a batch normalization.
        buffers = dict(model.named_buffers()) if _is_torch(model) and hasattr(model, "named_buffers") else {}
        local = {name: _array(tensor).copy() for name, tensor in _tensors(model).items() if name in buffers and name not in values}
        undo.callback(_put, model, {**local, **values})
        undo.callback(random.setstate, random.getstate())
        undo.callback(np.random.set_state, np.random.get_state())
        if torch is not None:
            # A DataLoader draws a seed even if it does not shuffle.
            undo.callback(torch.set_rng_state, torch.get_rng_state())
            if torch.cuda.is_initialized():
                undo.callback(torch.cuda.set_rng_state_all, torch.cuda.get_rng_state_all())
            undo.callback(torch.set_grad_enabled, torch.is_grad_enabled())
            # The model may be only a part of the script's network, or a dict of its tensors.
            layers = [*_instances(torch.nn.Module), *(model.modules() if isinstance(model, torch.nn.Module) else [])]
            undo.callback(_set_modes, [(layer, layer.training) for layer in layers if hasattr(layer, "training")])
        if keras is not None and hasattr(keras, "random"):
            for generator in _instances(keras.random.SeedGenerator):
                undo.callback(generator.state.assign, _array(generator.state).copy())
        yield


def _instances(kind: type) -> list[Any]:
    # isinstance would run the code of proxies and lazy modules.
    return [one for one in gc.get_objects() if issubclass(type(one), kind)]


def _set_modes(modes: list[tuple[Any, bool]]) -> None:
    # Some layers do more in `train` than to set the flag: those of LoRA separate their weights again.
    for layer, was_training in modes:
        if layer.training != was_training:
            layer.train(was_training)
    # That call also reaches the inner layers, which the script may keep in another mode.
    for layer, was_training in modes:
        if layer.training != was_training:
            layer.training = was_training


def _is_torch(model: Any) -> bool:
    """With PyTorch as its backend, a Keras model is a module too."""
    return hasattr(model, "state_dict") and not any(kind.__module__.startswith(("keras.", "keras_core.")) for kind in type(model).__mro__)


def _tensors(model: Any) -> Mapping[str, Any]:
    """The tensors of a model by name, without copying them."""
    if isinstance(model, MutableMapping):
        return model
    if _is_torch(model):
        return {name: tensor for name, tensor in model.state_dict().items() if hasattr(tensor, "copy_")}
    if hasattr(model, "get_weights"):
        # Keras numbers its layers anew for each model, so the position names a tensor.
        return {f"{place}.{weight.name.split('/')[-1].split(':')[0]}": weight for place, weight in enumerate(model.weights)}
    if "coef_" in getattr(model, "__dict__", {}):
        return {"coef_": model.coef_, "intercept_": model.intercept_}
    raise TypeError(
        f"a {type(model).__name__} is not a PyTorch module, a Keras model, a fitted linear model of scikit-learn, or a dict of arrays"
    )


def _array(tensor: Any) -> NDArray[Any]:
    """The values of a tensor, in a type that NumPy has. They may share its memory."""
    if hasattr(tensor, "copy_"):
        tensor = tensor.detach().cpu()
        is_known = not tensor.is_floating_point() or str(tensor.dtype) in ("torch.float16", "torch.float32", "torch.float64")
        return np.asarray((tensor if is_known else tensor.float()).numpy())
    values = np.asarray(tensor.numpy() if hasattr(tensor, "numpy") else tensor)
    return values if values.dtype.str in _TYPE_NAMES else values.astype("<f4", casting="same_kind")


def _describe(model: Any) -> dict[str, Any]:
    shapes, integers = {}, []
    for name, tensor in _tensors(model).items():
        shapes[name] = [int(size) for size in (tensor.shape if hasattr(tensor, "shape") else np.shape(tensor))]
        if not (tensor.is_floating_point() if hasattr(tensor, "copy_") else _array(tensor).dtype.kind == "f"):
            integers.append(name)
    return {"shapes": shapes, "integers": integers}


def _aligned(model: Any) -> _Arrays:
    """All tensors, the widest types first. Libraries that map a file need each tensor to be aligned."""
    return dict(sorted(((name, _array(tensor)) for name, tensor in _tensors(model).items()), key=lambda one: -one[1].itemsize))


def _put(model: Any, values: _Arrays) -> None:
    if _is_torch(model) and hasattr(model, "load_state_dict"):
        # The model's own dict has the versions of its layers, and the entries that do not travel. Some layers need both.
        state = model.state_dict()
        state.update({name: sys.modules["torch"].from_numpy(new) for name, new in values.items()})
        model.load_state_dict(state, strict=False)
        return

    tensors = _tensors(model)
    for name, new in values.items():
        tensor = tensors[name]
        if hasattr(tensor, "assign"):
            # A backend may keep the array, which is overwritten later.
            tensor.assign(new.copy())
        elif hasattr(tensor, "copy_"):
            tensor.detach().copy_(sys.modules["torch"].from_numpy(new))
        elif isinstance(tensor, np.ndarray) and tensor.flags.writeable:
            np.copyto(tensor, new, casting="unsafe")
        else:
            (model if isinstance(model, MutableMapping) else vars(model))[name] = new.astype(np.asarray(tensor).dtype)


def _copy_out(model: Any, values: _Arrays) -> None:
    tensors = _tensors(model)
    for name, room in values.items():
        np.copyto(room, _array(tensors[name]), casting="same_kind")


def _subtract_from(model: Any, values: _Arrays) -> None:
    tensors = _tensors(model)
    for name, before in values.items():
        after = _array(tensors[name])
        if after.shape != before.shape:
            raise ValueError(f"the loop has changed the shape of {name} from {list(before.shape)} to {list(after.shape)}")
        with np.errstate(all="ignore"):
            np.subtract(after, before, out=before, dtype=np.result_type(after.dtype, before.dtype), casting="same_kind")


def _numbers(given: Mapping[str, Any]) -> dict[str, float | None]:
    """JSON has only finite numbers, so None stands for the others."""
    if not isinstance(given, Mapping):
        raise TypeError(f"evaluate must return a dict such as {{'rows': 100, 'loss': 0.3}}, not a {type(given).__name__}")
    found = {str(name): float(value.item() if hasattr(value, "item") else value) for name, value in given.items()}
    return {name: value if math.isfinite(value) else None for name, value in found.items()}


def _bytes(values: NDArray[Any]) -> memoryview:
    return np.ascontiguousarray(values).reshape(-1).view(np.uint8).data


def _write(file: IO[bytes], tensors: _Arrays, metadata: Mapping[str, str | None]) -> None:
    given = {key: text for key, text in metadata.items() if text is not None}
    header: dict[str, Any] = {"__metadata__": given} if given else {}
    end = 0
    for name, values in tensors.items():
        header[name] = {"dtype": _TYPE_NAMES[values.dtype.str], "shape": values.shape, "data_offsets": [end, end + values.nbytes]}
        end += values.nbytes
    text = json.dumps(header).encode()
    text += b" " * (-len(text) % 8)
    file.write(struct.pack("<Q", len(text)) + text)
    for values in tensors.values():
        file.write(_bytes(values))
    file.flush()


def _fill(file: Any, room: bytearray | memoryview) -> None:
    if file.readinto(room) != len(room):
        raise EOFError("the data ends early")


def _read(file: IO[bytes], spare: _Arrays) -> tuple[dict[str, Any], _Arrays]:
    """Reads a safetensors document, into the spare arrays where they fit. Returns its message and its tensors."""
    prefix = bytearray(8)
    _fill(file, prefix)
    (length,) = struct.unpack("<Q", prefix)
    if length > _MAX_HEADER_BYTES:
        raise ValueError("the header is too long")
    text = bytearray(length)
    _fill(file, text)
    header = dict(json.loads(text))
    metadata = header.pop("__metadata__", None) or {}
    message = {**json.loads(metadata.get("flameedge", "{}")), _CLASSES: metadata.get(_CLASSES)}
    if _FROZEN in metadata:
        message[_OMITTED] = dict(json.loads(metadata.get(_OMITTED, "{}")))
    tensors: _Arrays = {}
    end = 0
    for name, entry in sorted(header.items(), key=lambda one: list(one[1]["data_offsets"])):
        is_bfloat16 = entry["dtype"] == "BF16"
        shape, form = tuple(entry["shape"]), np.dtype("<u2" if is_bfloat16 else _TYPES[entry["dtype"]])
        if entry["data_offsets"] != [end, end + math.prod(shape) * form.itemsize]:
            raise ValueError(f"the offsets of {name} do not fit")
        room = spare[name] if name in spare and (spare[name].shape, spare[name].dtype) == (shape, form) else np.empty(shape, form)
        _fill(file, _bytes(room))
        end += room.nbytes
        # A bfloat16 is the upper half of a float32.
        tensors[name] = (room.reshape(-1).astype("<u4") << 16).view("<f4").reshape(shape) if is_bfloat16 else room
    return message, tensors


def _connect() -> IO[bytes]:
    global _pipe
    path, _pipe = _pipe, None
    if path is None:
        raise RuntimeError(
            "flameedge.rounds runs once, in a script that FlameEdge has started: flame-edge run job.yaml --trainer 'NAME=python3 train.py'"
        )
    if sys.platform == "win32":
        # A buffered file for both directions must be seekable, which a pipe is not.
        raw = io.FileIO(path, "r+")
        return cast(IO[bytes], io.BufferedRWPair(raw, raw))
    with socket.socket(socket.AF_UNIX) as link:
        link.connect(path)
        # A system may refuse the size. Its own buffer is only slower.
        with contextlib.suppress(OSError):
            link.setsockopt(socket.SOL_SOCKET, socket.SO_SNDBUF, _BUFFER_BYTES)
        return cast(IO[bytes], link.makefile("rwb"))


def _send(pipe: IO[bytes], tensors: _Arrays, message: Mapping[str, Any], metadata: Mapping[str, str | None] | None = None) -> None:
    try:
        _write(pipe, tensors, {"flameedge": json.dumps(message), **(metadata or {})})
    except OSError:
        _kill_group()


def _receive(pipe: IO[bytes], spare: _Arrays) -> tuple[dict[str, Any], _Arrays]:
    try:
        return _read(pipe, spare)
    except (EOFError, OSError):
        _kill_group()


def _group() -> int:
    return 0 if sys.platform == "win32" else os.getpgrp()


def _kill_group() -> NoReturn:
    """FlameEdge has gone, so nothing else would end the processes that the script has started."""
    if sys.platform != "win32":
        shutil.rmtree(_folder, ignore_errors=True)
        os.killpg(0, signal.SIGKILL)
    os._exit(1)


def _end_with_parent(line: int) -> None:
    """FlameEdge never writes to standard input. It ends when FlameEdge does, also if that is killed."""
    while os.read(line, 1):
        pass
    _kill_group()


def _attach() -> None:
    """Makes a process group of the script and all that it starts, and takes standard input away from the script."""
    if sys.platform != "win32":
        # The leader of a session has its own group already.
        with contextlib.suppress(PermissionError):
            os.setpgid(0, 0)
    line = os.dup(0)
    with open(os.devnull, "rb") as nothing:
        os.dup2(nothing.fileno(), 0)
    threading.Thread(target=_end_with_parent, args=(line,), daemon=True).start()


if _pipe is not None:
    _attach()
