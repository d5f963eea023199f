"""Cameras and microphones at mosquitto, with the built programs. Usage: cameras.py TOOL AGENT WORK DATA [PART...]"""

from __future__ import annotations

import collections
import contextlib
import csv
import io
import json
import os
import random
import socket
import subprocess
import sys
import tarfile
import threading
import time
import wave
import zlib
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

from PIL import Image, ImageFilter
from small_mqtt import Client

TOOL, AGENT, WORK, DATA = (str(Path(word).resolve()) for word in sys.argv[1:5])
SITES = ["site-1", "site-2", "site-3"]
FORMATS = {"waste": "images", "spoken-digits": "wav"}
# The memory of the profile constrained-gateway. Its service gives half of it to the managed heap.
LIMIT = 256 << 20


def until(condition: Callable[[], object], what: str, seconds: float = 150) -> None:
    end = time.monotonic() + seconds
    while not condition():
        assert time.monotonic() < end, f"waited {seconds} s for {what}"
        time.sleep(0.2)


def tool(*words: str) -> str:
    done = subprocess.run([TOOL, *words], capture_output=True, text=True, timeout=900)
    assert done.returncode == 0, f"{words}: {done.stdout}{done.stderr}"
    return done.stdout


def files_of(name: str, part: str) -> list[Path]:
    folder = Path(WORK, name)
    if not folder.exists():
        with tarfile.open(Path(DATA, "data", "senses", f"{name}.tar.gz")) as packed:
            packed.extractall(WORK, filter="data")
    return sorted((folder / part).glob("*/*"))


def run_on_folders(name: str) -> Path:
    predictor = Path(WORK, f"run-{name}", "predictor.onnx")
    if files_of(name, "test") and not predictor.exists():
        sites = (str(Path(WORK, name, site)) for site in SITES)
        tool("run", *sites, "--set", "model.kind=trees", "--out", str(predictor.parent))
    return predictor


def predicted(predictor: Path, name: str) -> list[str]:
    rows = csv.DictReader(io.StringIO(tool("model", "predict", str(predictor), str(Path(WORK, name, "test")))))
    found = {Path(row["file"]).parts[-2:]: row.get("fileClass", row["class"]) for row in rows}
    return [found[file.parts[-2:]] for file in files_of(name, "test")]


def mean_recall(files: list[Path], answers: list[str]) -> float:
    right = collections.defaultdict(list)
    for file, answer in zip(files, answers, strict=True):
        right[file.parent.name].append(answer == file.parent.name)
    return sum(sum(one) / len(one) for one in right.values()) / len(right)


class Fleet:
    """A mosquitto and the programs at it. It keeps the last message of each topic of FlameEdge."""

    def __init__(self, name: str) -> None:
        self.folder = Path(WORK, name)
        self.folder.mkdir()
        with socket.create_server(("127.0.0.1", 0)) as probe:
            self.port = probe.getsockname()[1]
        self.broker = ["--broker", f"mqtt://127.0.0.1:{self.port}"]
        self.running: dict[str, subprocess.Popen[bytes]] = {}
        self.last: dict[str, tuple[float, Any]] = {}
        self.classes: list[dict[str, Any]] = []
        (self.folder / "broker.conf").write_text(f"listener {self.port} 127.0.0.1\nallow_anonymous true\nset_tcp_nodelay true\n")
        self.start("broker", "mosquitto", "-c", str(self.folder / "broker.conf"))
        until(lambda: "running" in self.log("broker"), "the broker")
        self.sensor = Client(self.port)
        threading.Thread(target=self._listen, args=[Client(self.port, "flameedge/live/#", "flameedge/fleet/#")], daemon=True).start()

    def start(self, name: str, *command: str, **variables: str) -> None:
        (self.folder / name).mkdir(exist_ok=True)
        with open(self.folder / f"{name}.log", "ab") as log:
            self.running[name] = subprocess.Popen(
                command, cwd=self.folder / name, stdin=subprocess.DEVNULL, stdout=log, stderr=log, env={**os.environ, **variables}
            )

    def agent(self, name: str, telemetry: list[Any], monitors: list[Any], data: Path | None = None, is_small: bool = False) -> None:
        settings = {"name": name, "state": "state", "data": str(data or self.folder), "telemetry": telemetry, "monitors": monitors}
        path = self.folder / f"{name}.json"
        path.write_text(json.dumps(settings | ({"limits": {"memoryBytes": LIMIT}} if is_small else {})))
        # A native program ignores a limit that begins with 0x.
        heap = {"DOTNET_GCHeapHardLimit": f"{LIMIT // 2:x}"} if is_small else {}
        self.start(name, AGENT, "serve", "--config", str(path), *self.broker, **heap)
        until(lambda: self.get(f"fleet/{name}/birth").get("telemetry"), f"the birth of {name}", 60)
        time.sleep(1)

    def get(self, topic: str) -> dict[str, Any]:
        return dict(self.last.get(f"flameedge/{topic}", (0, {}))[1])

    def log(self, name: str) -> str:
        return (self.folder / f"{name}.log").read_text()

    def megabytes(self, name: str, key: str = "VmHWM") -> float:
        lines = Path(f"/proc/{self.running[name].pid}/status").read_text().splitlines()
        return next(int(line.split()[1]) for line in lines if line.startswith(key)) * 1024 / 1e6

    def processor_seconds(self, name: str) -> float:
        fields = Path(f"/proc/{self.running[name].pid}/stat").read_text().rsplit(")", 1)[1].split()
        return (int(fields[11]) + int(fields[12])) / os.sysconf("SC_CLK_TCK")

    def classify(self, topic: str, contents: list[bytes]) -> list[str]:
        self.classes.clear()
        for content in contents:
            self.sensor.publish(topic, content)
        until(lambda: len(self.classes) >= len(contents), "the classes", 30)
        assert [one["crc32"] for one in self.classes] == [f"{zlib.crc32(one):08x}" for one in contents], "the classes are out of order"
        return [one.get("class", one.get("why")) for one in self.classes]

    def _listen(self, client: Client) -> None:
        while True:
            at, topic, payload = client.received.get()
            message = json.loads(payload) if payload.startswith(b"{") else {}
            self.last[topic] = (at, message)
            if topic.endswith("/class"):
                self.classes.append(message)


@contextlib.contextmanager
def started(name: str) -> Iterator[Fleet]:
    fleet = Fleet(name)
    try:
        with contextlib.chdir(fleet.folder):
            yield fleet
    finally:
        for process in fleet.running.values():
            process.kill()
            process.wait()


def start_sites(fleet: Fleet, name: str, sites: list[str]) -> None:
    fleet.start("controller", TOOL, "controller", *fleet.broker)
    until(lambda: "flameedge/fleet/controller/alive" in fleet.last, "the controller")
    classes = sorted({file.parent.name for file in files_of(name, "test")})
    for site in sites:
        dataset = {"name": "parts", "filter": f"{site}/file", "format": FORMATS[name], "classes": classes}
        label = {"label": {"topic": f"{site}/label"}} if site in SITES else {}
        fleet.agent(site, [dataset | label], [{"dataset": "parts", "model": "parts"}])


def send_labelled(fleet: Fleet, site: str, files: list[Path], pause: float = 0) -> None:
    for file in files:
        fleet.sensor.publish(f"{site}/label", file.parent.name)
        fleet.sensor.publish(f"{site}/file", file.read_bytes())
        time.sleep(pause)


def learn() -> None:
    """Three gateways learn from their topics, and a fourth classifies new files."""
    for name in FORMATS:
        tests = files_of(name, "test")
        of_run = mean_recall(tests, predicted(run_on_folders(name), name))
        with started(f"learn-{name}") as fleet:
            start_sites(fleet, name, [*SITES, "fourth"])
            for site in SITES:
                send_labelled(fleet, site, files_of(name, site))
            sent = sum(len(files_of(name, site)) for site in SITES)
            until(lambda: len(fleet.classes) == sent, "the rows")  # noqa: B023
            time.sleep(5)
            print(tool("learn", "parts", "--shared", *fleet.broker))
            until(lambda: fleet.get("live/fourth/parts/model").get("classes"), "the model")  # noqa: B023
            print(tool("job", "show", "parts", "--out", "model", *fleet.broker))
            answers = fleet.classify("fourth/file", [file.read_bytes() for file in tests])
            assert answers == predicted(fleet.folder / "model" / "predictor.onnx", name), "'model predict' gives other classes"
            print(f"{name}: mean recall {mean_recall(tests, answers):.3f} at the fourth gateway, and {of_run:.3f} with 'run'")
            assert mean_recall(tests, answers) >= of_run - 0.03


def canoe() -> None:
    """Live Canoe on the same files, in a random order. The third gateway has labels of only half of the classes."""
    for name in FORMATS:
        tests = files_of(name, "test")
        known = sorted({file.parent.name for file in tests})[::2]
        with started(f"canoe-{name}") as fleet:
            start_sites(fleet, name, SITES)
            streams = {site: random.Random(1).sample(files_of(name, site), len(files_of(name, site))) for site in SITES}
            streams["site-3"] = [file for file in streams["site-3"] if file.parent.name in known]
            for site in SITES:
                send_labelled(fleet, site, streams[site][:40])
            Path("flame-edge").mkdir()
            Path("flame-edge/parts.yaml").write_text(CANOE_JOB)
            tool("learn", "parts", *fleet.broker)
            for site in SITES:
                send_labelled(fleet, site, streams[site][40:], pause=0.02)
            until(lambda: fleet.get("live/site-3/parts/model").get("classes"), "the live model", 30)  # noqa: B023
            time.sleep(20)
            for site in ["site-1", "site-3"]:
                fleet.sensor.publish(f"{site}/label", "")
                answers = fleet.classify(f"{site}/file", [file.read_bytes() for file in tests])
                others = [pair for pair in zip(tests, answers, strict=True) if pair[0].parent.name not in known]
                half = mean_recall([file for file, _ in others], [answer for _, answer in others])
                print(f"{name}, live Canoe at {site}: mean recall {mean_recall(tests, answers):.3f}; {half:.3f} on what site-3 lacks")


CANOE_JOB = """job: parts
topology:
  roles: [{ name: site, isDataConsumer: true }]
  channels:
    - { name: metadata, pair: [site, site], funcTags: { site: [announce] } }
    - { name: packet, pair: [site, site], funcTags: { site: [exchange] } }
datasets: [{ name: parts, onBoard: parts }]
model: { kind: mlp, hidden: [64, 32] }
canoe: { live: true, preset: sensors }
"""


def frame(width: int, height: int, kind: str = "JPEG", noise: int = 12, **options: Any) -> bytes:
    picture = Image.open(files_of("waste", "test")[0]).resize((width, height), Image.Resampling.BICUBIC)
    grain = Image.effect_noise((width, height), 64).filter(ImageFilter.GaussianBlur(0.6)).convert("RGB")
    content = io.BytesIO()
    Image.blend(picture, grain, noise / 64).save(content, kind, **options)
    return content.getvalue()


def start_line(fleet: Fleet) -> None:
    telemetry = [
        {"name": "cameras", "filter": "cameras/+/snapshot", "deviceLevel": 1, "format": "images"},
        {"name": "sounds", "filter": "microphone", "format": "wav"},
        {"name": "floor", "filter": "floor", "states": ["leak"]},
    ]
    monitors = [{"dataset": "cameras", "model": "predictor.onnx"}, {"dataset": "floor", "alarm": {"when": {"leak": [True]}}}]
    fleet.agent("line", telemetry, monitors, run_on_folders("waste").parent, is_small=True)
    until(lambda: fleet.get("live/line/cameras/model").get("classes"), "the model")


def speed() -> None:
    """The processor time of the whole agent for one frame at 25 frames a second, beside Pillow."""
    content = frame(640, 480, quality=85)
    with started("speed") as fleet:
        start_line(fleet)
        fleet.classify("cameras/a/snapshot", [content] * 100)
        before, pillow, count = fleet.processor_seconds("line"), 0.0, 400
        for _ in range(count):
            fleet.sensor.publish("cameras/a/snapshot", content)
            time.sleep(0.02)
            began = time.thread_time()
            Image.open(io.BytesIO(content)).resize((96, 72), Image.Resampling.BILINEAR)
            pillow += time.thread_time() - began
            time.sleep(0.015)
        own = fleet.processor_seconds("line") - before
        print(f"{len(content)} bytes: {own / count * 1e3:.2f} ms, Pillow {pillow / count * 1e3:.2f} ms: {own / pillow:.2f} times")
        assert own <= 2 * pillow


def flood() -> None:
    """Ten times the frames that the agent can read, and a leak on another topic."""
    content = frame(1920, 1080, noise=2, quality=70, progressive=True)
    with started("flood") as fleet:
        start_line(fleet)
        began = time.monotonic()
        fleet.classify("cameras/a/snapshot", [content] * 100)
        rate = 10 * 100 / (time.monotonic() - began)
        delays, sent = [], 0
        fleet.classes.clear()
        for turn in range(6):
            began, leak = time.monotonic(), None
            while (passed := time.monotonic() - began) < 5:
                if leak is None and passed > 2:
                    leak = time.monotonic()
                    fleet.sensor.publish("floor", json.dumps({"leak": turn % 2 == 0}))
                fleet.sensor.publish("cameras/a/snapshot", content)
                sent += 1
                time.sleep(max(0, began + (sent - turn * 5 * rate) / rate - time.monotonic()))
            at, alarm = fleet.last.get("flameedge/live/line/floor/all/alarm", (0, {}))
            if turn % 2 == 0 and leak is not None:
                assert alarm, "the leak has raised no alarm"
                delays.append(at - leak)
            print(f"after {5 * turn + 5} s: {sent} frames sent, {len(fleet.classes)} classes, {fleet.megabytes('line', 'VmRSS'):.0f} MB")
        print(f"{rate:.0f} frames of {len(content)} bytes a second. Alarms after", ", ".join(f"{delay:.2f} s" for delay in delays))
        print(f"peak {fleet.megabytes('line'):.0f} MB;", fleet.get("live/line/cameras/all/alarm").get("text"), fleet.log("line")[-700:])
        assert max(delays) <= 2 and fleet.megabytes("line") * 1e6 < LIMIT and "faster than the agent" in fleet.log("line")


def clip(seconds: int, width: int) -> bytes:
    content = io.BytesIO()
    with wave.open(content, "wb") as sound:
        sound.setparams((2, width, 48000, 0, "NONE", ""))
        sound.writeframes(random.Random(1).randbytes(seconds * 48000 * 2 * width))
    return content.getvalue()


def damaged() -> None:
    """Large, oversized and damaged messages on the smallest gateway."""
    good = frame(640, 480)
    large = [frame(3840, 2160), frame(3840, 2160, progressive=True, subsampling=0), frame(3840, 2160, "PNG", noise=1)]
    tall = io.BytesIO()
    Image.new("RGB", (60, 1_000_000)).save(tall, "PNG")
    huge = io.BytesIO()
    Image.new("RGB", (8000, 6000)).save(huge, "JPEG", progressive=True)
    bad = [tall.getvalue(), huge.getvalue(), good[:9000], large[2][:-900], b"{", b"7"]
    bad += [good[:3] + bytes(19 << 20), good[:3] + bytes(30 << 20)]
    with started("damaged") as fleet:
        start_line(fleet)
        for _ in range(6):
            for content in large:
                assert " " not in fleet.classify("cameras/a/snapshot", [content])[0]
                print(f"a 4K frame of {len(content)} bytes: peak {fleet.megabytes('line'):.0f} MB")
            for content in bad:
                fleet.sensor.publish("cameras/a/snapshot", content)
                time.sleep(0.5)
                assert " " not in fleet.classify("cameras/a/snapshot", [good])[0]
            print(f"{len(bad)} bad messages: peak {fleet.megabytes('line'):.0f} MB")
            fleet.sensor.publish("microphone", clip(60, 3))
            assert " " not in fleet.classify("cameras/a/snapshot", [large[1]])[0]
            time.sleep(4)
            print(f"a minute of stereo beside a progressive frame: peak {fleet.megabytes('line'):.0f} MB")
        print(fleet.log("line"))
        assert fleet.megabytes("line") * 1e6 < LIMIT and "'sounds'" not in fleet.log("line") and "memory" not in fleet.log("line")


NETWORK_JOB = """job: parts
predict: {predict}
topology:
  roles: [{{ name: trainer, isDataConsumer: true }}, {{ name: aggregator }}]
  channels: [{{ name: param, pair: [trainer, aggregator] }}]
datasets: [{{ name: parts, onBoard: parts, holdOut: {share}% }}]
model: {{ kind: onnx, path: network.onnx, lastLayer: solved }}
fleet: {{ canary: 1 }}
"""


def network() -> None:
    """A job on the pretrained network gives its versions to the smallest gateway, which tries the second beside the first."""
    tests = files_of("solar-cells", "test")
    for predict, folder, classes in [("class", "site-1", ["ok", "defect"]), ("input", "site-1/ok", ["ok", "anomaly"])]:
        with started(f"network-{predict}") as fleet:
            Path("network.onnx").write_bytes(Path(TOOL).with_name("resnet18-3.onnx").read_bytes())
            fleet.start("controller", TOOL, "controller", *fleet.broker)
            datasets = [{"name": "parts", "path": folder, "format": "images"}]
            settings = {"name": "site", "state": "state", "data": str(Path(WORK, "solar-cells")), "datasets": datasets}
            Path("site.json").write_text(json.dumps(settings))
            fleet.start("site", AGENT, "serve", "--config", str(fleet.folder / "site.json"), *fleet.broker)
            until(lambda: fleet.get("fleet/site/birth") and "flameedge/fleet/controller/alive" in fleet.last, "the fleet")  # noqa: B023
            submit_network(fleet, predict, share=20)
            until(lambda: "completed" in tool("job", "show", "parts", *fleet.broker), "the job")  # noqa: B023
            cameras = {"name": "cameras", "filter": "camera", "format": "images", "classes": classes}
            fleet.agent("line", [cameras], [{"dataset": "cameras", "model": "parts"}], is_small=True)
            try_versions(fleet, predict, tests)


def submit_network(fleet: Fleet, predict: str, share: int) -> None:
    Path("job.yaml").write_text(NETWORK_JOB.format(predict=predict, share=share))
    tool("job", "submit", "job.yaml", *fleet.broker)


def try_versions(fleet: Fleet, predict: str, tests: list[Path]) -> None:
    until(lambda: fleet.get("live/line/cameras/model").get("classes"), "the first version")
    tool("job", "show", "parts", "--out", "model", *fleet.broker)
    table = tool("model", "predict", "model/predictor.onnx", str(tests[0].parents[1]))
    rows = {Path(row["file"]): row for row in csv.DictReader(io.StringIO(table))}
    some = tests[::5]
    expected = [rows[file].get("class") or ("anomaly" if rows[file]["unusual"] == "yes" else "ok") for file in some]
    assert fleet.classify("camera", [file.read_bytes() for file in some]) == expected, "'model predict' gives other classes"
    before = fleet.processor_seconds("line")
    fleet.classify("camera", [frame(640, 480, quality=85)] * 100)
    each = (fleet.processor_seconds("line") - before) * 10
    print(f"predict: {predict}: {each:.0f} ms a frame, {fleet.megabytes('line', 'VmRSS'):.0f} MB, peak {fleet.megabytes('line'):.0f} MB")
    submit_network(fleet, predict, share=25)
    until(lambda: fleet.get("live/line/cameras/model").get("trial"), "the trial of the second version")
    assert fleet.classify("camera", [file.read_bytes() for file in some]) == expected, "the trial has changed the classes"
    print(f"in a trial: {fleet.megabytes('line', 'VmRSS'):.0f} MB, peak {fleet.megabytes('line'):.0f} MB")
    assert " " not in fleet.classify("camera", [frame(3840, 2160)])[0]
    print("with a 4K frame:", ", ".join(f"{name} {fleet.megabytes(name):.0f} MB" for name in ["line", "site", "controller"]))
    assert fleet.megabytes("line") * 1e6 < LIMIT


PARTS = {part.__name__: part for part in [learn, speed, flood, damaged, network, canoe]}
for chosen in sys.argv[5:] or PARTS:
    print(f"== {chosen}", flush=True)
    PARTS[chosen]()
