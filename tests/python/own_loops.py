"""own_loops.py TOOL AGENT FOLDER [PART…] is the long check `own-loops`. It needs the Python of ./test setup release.

Its parts are plain, libraries, monitor, fleet, large and predictor. FOLDER is an empty folder for their files.
"""

import contextlib
import hashlib
import json
import os
import re
import shutil
import signal
import socket
import statistics
import subprocess
import sys
import time
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

import numpy as np

HERE = Path(__file__).resolve().parent
SAMPLE = HERE.parents[1] / "samples" / "own-loop"
sys.path.insert(0, str(SAMPLE / "python"))
os.environ.update(KERAS_BACKEND="torch", PYTHONDONTWRITEBYTECODE="1")
sys.dont_write_bytecode = True

import flameedge  # noqa: E402
import loops  # noqa: E402
import safetensors.torch  # noqa: E402
import seams  # noqa: E402

TOOL, AGENT = sys.argv[1:3]
SITES = {"line-1": 30, "line-2": 50, "line-3": 120}
LARGE_BYTES = 100_000_000


def tool(*words: str | Path) -> str:
    done = subprocess.run([TOOL, *map(str, words)], capture_output=True, text=True, timeout=900)
    assert done.returncode == 0, f"flame-edge {words} has ended with {done.returncode}:\n{done.stdout[-3000:]}{done.stderr[-3000:]}"
    return done.stdout


def until(holds: Callable[[], Any], what: str) -> None:
    end = time.monotonic() + 600
    while not holds():
        assert time.monotonic() < end, f"no {what} within ten minutes"
        time.sleep(0.05)


def write_job(name: str, sites: list[str], model: dict[str, Any], rounds: int, top: str | None = None) -> Path:
    aggregator = {"name": "top", "needs": {"labels": {"name": top}}} if top else {"name": "top"}
    roles = [{"name": "trainer", "isDataConsumer": True}, aggregator]
    job = {
        "job": name,
        "topology": {"roles": roles, "channels": [{"name": "up", "pair": ["trainer", "top"]}]},
        "datasets": [{"name": "sites", "devices": sites, "format": "own", "path": "{device}.txt"}],
        "model": {"kind": "own", **model},
        "rounds": {"count": rounds, "quorum": "all"},
    }
    path = Path(f"{name}.json").resolve()
    path.write_text(json.dumps(job))
    return path


def plain() -> None:
    """With one site, a script learns what its plain loop learns."""
    subprocess.run([sys.executable, HERE / "plain_loops.py"], env={**os.environ, "PYTHONPATH": str(SAMPLE / "python")}, check=True)


def libraries() -> None:
    """Each kind of model gives the weights of FedAvg in one process, and its loss on new rows falls."""
    for site, rows in SITES.items():
        Path(f"{site}.txt").write_text(str(rows))
    for kind, task in loops.TASKS.items():
        job = write_job(kind, list(SITES), {"trainer": "mine", "settings": {"kind": kind}}, rounds=3)
        tool("run", job, "--simulate", "--out", kind, "--trainer", f"mine='{sys.executable}' '{HERE / 'loops.py'}'")
        first, learned = (safetensors.torch.load_file(f"{kind}/{name}.safetensors") for name in ("start", "model"))
        wanted = fedavg(task, Path(kind, "start.safetensors"), rounds=3)
        gap = max(float(np.abs(learned[name].numpy() - values).max()) for name, values in wanted.items())
        assert all(learned[name].equal(values) for name, values in first.items() if name not in wanted), "an integer tensor has changed"
        losses = []
        for name in ("start", "model"):
            model = task.new()
            flameedge.load(model, f"{kind}/{name}.safetensors")
            losses.append(task.loss(model, 500))
        print(f"{kind}: differs by {gap:.0e} from FedAvg in one process; loss on 500 new rows {losses[0]:.3f} -> {losses[1]:.3f}")
        assert gap < (1e-2 if kind == "bfloat16" else 1e-6) and losses[1] < losses[0]


def fedavg(task: loops.Task, start: Path, rounds: int) -> dict[str, Any]:
    tensors = safetensors.torch.load_file(start)
    for _ in range(rounds):
        ends = []
        for rows in SITES.values():
            model = task.new()
            safetensors.torch.save_file(tensors, "step.safetensors")
            flameedge.load(model, "step.safetensors")
            task.train(model, rows)
            flameedge.save(model, "step.safetensors")
            ends.append(safetensors.torch.load_file("step.safetensors"))
        for name in [name for name, values in tensors.items() if values.is_floating_point()]:
            mean = sum(end[name].double() * rows for end, rows in zip(ends, SITES.values(), strict=True)) / sum(SITES.values())
            tensors[name] = tensors[name].clone().copy_(mean)
    return {name: values.numpy() for name, values in tensors.items() if values.is_floating_point()}


def free_port() -> int:
    with socket.create_server(("127.0.0.1", 0)) as probe:
        return int(probe.getsockname()[1])


def monitor() -> None:
    """Runs the manual's commands: the sample's export scores as its loop did, and a monitor classifies messages with it."""
    page = (HERE.parents[1] / "docs" / "own-loop.md").read_text()
    section = page.split("\n## From the loop to a monitor\n")[1].split("\n## ")[0]
    commands = "".join(re.findall(r"```sh\n(.*?)```", section, re.DOTALL)).replace("1883", str(free_port()))
    Path("samples").symlink_to(SAMPLE.parent)
    path = os.pathsep.join([*(str(Path(program).parent) for program in (AGENT, TOOL, sys.executable)), os.environ["PATH"]])
    with open("said.log", "w") as log:
        shell = subprocess.Popen(["bash", "-ec", commands], env={**os.environ, "PATH": path}, stdout=log, stderr=log, process_group=0)
        try:
            shell.wait(900)
        finally:
            with contextlib.suppress(ProcessLookupError):
                os.killpg(shell.pid, signal.SIGKILL)
    said = Path("said.log").read_text()
    assert shell.returncode == 0, said
    scores = re.findall(r"pumps: completed.*?accuracy (\d\.\d+)", said)
    (new,) = re.findall(r"accuracy (\S+) on 60 rows", said)
    print(f"monitor: accuracy of the loop, of its export and on the fleet {', '.join(scores)}; on new rows {new}")
    assert len(scores) == 3 and len(set(scores)) == 1 and float(new) > 0.9, said
    assert re.search(r"pump-1.*blocked", said.split("pumps: completed")[-1]), said


class Fleet:
    """Three agents and a controller at a mosquitto with certificates and access rights."""

    def __init__(self, trainers: dict[str, Path]) -> None:
        tool("fleet", "init", "--agents", ",".join(SITES), "--broker", f"mqtts://localhost:{free_port()}")
        self.folder = Path("fleet").resolve()
        self.running: dict[str, subprocess.Popen[bytes]] = {}
        for site in SITES:
            path = self.folder / site / "agent.json"
            commands = [{"name": name, "command": [sys.executable, str(script)]} for name, script in trainers.items()]
            added = {"data": str(SAMPLE), "labels": {"name": site}, "trainers": commands}
            path.write_text(json.dumps({**json.loads(path.read_text()), **added}))

    def start(self, name: str) -> None:
        commands = {"broker": ["mosquitto", "-c", "mosquitto.conf"], "controller": [TOOL, "controller"]}
        with open(self.folder / f"{name}.log", "ab") as log:
            command = commands.get(name, [AGENT, "serve", "--config", "agent.json"])
            self.running[name] = subprocess.Popen(command, cwd=self.folder / name, stdin=subprocess.DEVNULL, stdout=log, stderr=log)

    def status(self, job: str) -> dict[str, Any]:
        status = dict(json.loads(tool("job", "show", job, "--format", "json")))
        assert status["state"] != "failed", status
        return status

    def scripts(self, site: str = "") -> list[int]:
        """The processes that run in the folder of a trainer: scripts, and the workers of their loaders."""
        found = []
        for entry in Path("/proc").glob("[0-9]*"):
            with contextlib.suppress(OSError):
                place = os.readlink(entry / "cwd")
                if place.startswith(str(self.folder / site)) and "/trainers/" in place:
                    found.append(int(entry.name))
        return found

    def memory(self, site: str, field: str) -> int:
        lines = Path(f"/proc/{self.running[site].pid}/status").read_text().splitlines()
        return 1024 * int(next(line for line in lines if line.startswith(field)).split()[1])


@contextlib.contextmanager
def started(trainers: dict[str, Path]) -> Iterator[Fleet]:
    fleet = Fleet(trainers)
    try:
        for name in ["broker", "controller", *SITES]:
            fleet.start(name)
            time.sleep(1)
        with contextlib.chdir(fleet.folder / "operator"):
            until(lambda: subprocess.run([TOOL, "fleet", "list"], capture_output=True, text=True).stdout.count(" ready ") == 3, "fleet")
            yield fleet
    finally:
        for process in fleet.running.values():
            process.kill()
            process.wait()


def fleet() -> None:
    """The sample's script, whose loader has workers. A script and an agent are killed while such workers run."""
    flameedge.save(seams.network(), "start.safetensors")
    job = write_job("seams", list(SITES), {"trainer": "seams", "path": "start.safetensors"}, rounds=60, top="line-3")
    with started({"seams": SAMPLE / "python" / "train.py"}) as running:
        tool("job", "submit", job)
        until(lambda: running.status("seams")["round"] >= 3, "third round")
        until(lambda: len(running.scripts("line-1")) > 1, "worker of a loader")
        os.kill(min(running.scripts("line-1")), signal.SIGKILL)
        first = running.status("seams")["round"]
        until(lambda: running.status("seams")["round"] >= first + 3, "round after the first kill")
        until(lambda: len(running.scripts("line-2")) > 1, "worker of a loader")
        running.running["line-2"].kill()
        second = running.status("seams")["round"]
        until(lambda: not running.scripts("line-2"), "end of the killed agent's scripts")
        running.start("line-2")
        until(lambda: running.status("seams")["state"] == "completed", "end of the job")
        until(lambda: not running.scripts(), "end of all scripts")
        tool("job", "show", "seams", "--out", "learned")
        net = seams.network()
        net.load_state_dict(safetensors.torch.load_file("learned/model.safetensors"), strict=True)
        assert "it is started again" in (running.folder / "line-1.log").read_text()
    dice = seams.score(net, seams.read(str(SAMPLE / "new.txt")))["dice"]
    print(f"fleet: a script was killed near round {first} and an agent near round {second} of 60; dice {dice:.2f} on new scans")
    assert second < 60 and dice > 0.8


def plain_copy() -> float:
    """The seconds in which the same bytes go through a pipe to another process and back, with buffers that exist."""
    echo = "import sys\nroom = bytearray(int(sys.argv[1]))\nwhile sys.stdin.buffer.readinto(room): sys.stdout.buffer.write(room)"
    room, times = bytearray(LARGE_BYTES), []
    with subprocess.Popen([sys.executable, "-c", echo, str(LARGE_BYTES)], stdin=subprocess.PIPE, stdout=subprocess.PIPE) as other:
        pipes: Any = other
        for _ in range(6):
            began = time.perf_counter()
            pipes.stdin.write(room)
            pipes.stdin.flush()
            pipes.stdout.readinto(room)
            times.append(time.perf_counter() - began)
    return statistics.median(times[1:])


def large() -> None:
    """A model of 100 MB: the time of a round's way to the script and back, and the memory of the agents and the controller."""
    flameedge.save(loops.large_model(), "start.safetensors")
    job = write_job("large", ["line-1"], {"trainer": "mine", "path": "start.safetensors", "settings": {"kind": "large"}}, 6, top="line-2")
    with started({"mine": HERE / "loops.py"}) as running:
        idle = {site: running.memory(site, "VmRSS") for site in SITES}
        plain = plain_copy()
        tool("job", "submit", job, "--watch")
        plain = min(plain, plain_copy())
        times = [float(line.split()[-1]) for line in (running.folder / "line-1.log").read_text().splitlines() if "handover" in line]
        trainer, top = ((running.memory(site, "VmHWM") - idle[site]) / LARGE_BYTES for site in ("line-1", "line-2"))
        tool("job", "show", "large", "--out", "learned")
        peaks = [running.memory(name, "VmHWM") // 1_000_000 for name in ("controller", "line-2", "line-1")]
    print(f"large: the controller peaks at {peaks[0]} MB, the aggregator's agent at {peaks[1]} MB, the trainer's at {peaks[2]} MB")
    ours = statistics.median(times[1:])
    print(f"large: to the script and back in {ours:.3f} s, a plain pipe in {plain:.3f} s: {ours / plain:.1f} times")
    print(f"large: at its peak, the trainer's agent has grown by {trainer:.1f} times the model, the aggregator's by {top:.1f} times")
    assert ours <= 3 * plain and trainer <= 5 and peaks[0] <= 400


def predictor() -> None:
    """The controller's memory for a built-in network of 40 MB. A monitor names the job, so the controller builds its predictor."""
    Path("rows.csv").write_text("x,y,state\n" + "".join(f"{row % 7},{row % 5},{'ok' if row % 7 < 4 else 'worn'}\n" for row in range(32)))
    job = write_job("wide", [], {"kind": "mlp", "hidden": [3160, 3160]}, rounds=1, top="line-2")
    rows = {"name": "rows", "path": "rows.csv", "label": "state"}
    job.write_text(json.dumps({**json.loads(job.read_text()), "datasets": [rows]}))
    with started({}) as running:
        path = running.folder / "line-3" / "agent.json"
        live = {"name": "live", "filter": "plant/+/data", "deviceLevel": 1, "fields": ["x", "y"], "classes": ["ok", "worn"]}
        added = {"telemetry": [{**live, "window": {"samples": 1}}], "monitors": [{"dataset": "live", "model": "wide"}]}
        running.running["line-3"].terminate()
        running.running["line-3"].wait()
        path.write_text(json.dumps({**json.loads(path.read_text()), **added}))
        running.start("line-3")
        tool("job", "submit", job, "--with-data", "--watch")
        tool("job", "show", "wide", "--out", "learned")
        name = hashlib.sha256(Path("learned/predictor.onnx").read_bytes()).hexdigest()
        until(lambda: any((running.folder / "controller").rglob(name)), "predictor at the controller that equals the tool's")
        peak = running.memory("controller", "VmHWM") // 1_000_000
    print(f"predictor: the controller peaks at {peak} MB")
    assert peak <= 500


def main() -> None:
    parts = {"plain": plain, "libraries": libraries, "monitor": monitor, "fleet": fleet, "large": large, "predictor": predictor}
    for name in sys.argv[4:] or parts:
        folder = Path(sys.argv[3], name)
        shutil.rmtree(folder, ignore_errors=True)
        folder.mkdir()
        with contextlib.chdir(folder):
            parts[name]()


if __name__ == "__main__":
    main()
