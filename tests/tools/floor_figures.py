"""Prints what the floor of five rows costs trees: the job of `flame-edge run --label`, run without an agent and on one.

Usage: floor_figures.py DATA TOOL AGENT PORT [SET...]
The agent hosts all trainers, and applies its floor to each of them.
"""

import io
import subprocess
import sys
import tempfile
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager
from pathlib import Path

import numpy as np
import pandas as pd
from default_figures import SEEDS, SETS, Case

F1_MARGIN = 0.02
ERROR_MARGIN = 0.03


def call(folder: Path, *words: str | Path) -> str:
    done = subprocess.run(words, cwd=folder, capture_output=True, text=True, timeout=1800)
    if done.returncode != 0:
        sys.exit(f"{' '.join(map(str, words))} has failed: {done.stdout}{done.stderr}")
    return done.stdout


@contextmanager
def fleet(folder: Path, tool: Path, agent: Path, port: str) -> Iterator[list[str]]:
    """Starts a broker, a controller and an agent, and gives the options that reach them."""
    broker = ["--broker", f"mqtt://127.0.0.1:{port}"]
    commands: list[list[str | Path]] = [
        ["mosquitto", "-p", port],
        [tool, "controller", "--state", "controller", *broker],
        [agent, "serve", "--name", "gateway", "--state", "gateway", "--data", folder, *broker],
    ]
    with ExitStack() as stack:
        for words in commands:
            program = stack.enter_context(subprocess.Popen(words, cwd=folder, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL))
            stack.callback(program.terminate)
        if not any("ready" in listed(tool, broker) for _ in range(60)):
            sys.exit(f"the agent has not joined the broker on port {port}")
        yield broker


def listed(tool: Path, broker: list[str]) -> str:
    return subprocess.run([tool, "fleet", "list", *broker], capture_output=True, text=True, timeout=120).stdout


def figures_of(case: Case, name: str, seed: int, folder: Path, tool: Path, broker: list[str]) -> list[float]:
    folder.mkdir()
    files = [f"site-{number}.csv" for number in range(len(case.sites))]
    for file, site in zip(files, case.sites, strict=True):
        site.to_csv(folder / file, index=False)
    case.test.drop(columns=case.label).to_csv(folder / "new.csv", index=False)
    settings = ["--set", f"seed={seed}", "--set", f"job={name}"]
    call(folder, tool, "run", *files, "--label", case.label, *settings, "--simulate", "--out", "alone")
    job = folder / "alone/job.yaml"
    job.write_text(job.read_text().replace("    label:", "    agents: gateway\n    label:"))
    call(folder, tool, "job", "submit", job, *settings, "--watch", "--no-events", *broker)
    call(folder, tool, "job", "show", name, "--out", "fleet", *broker)
    call(folder, tool, "job", "delete", name, *broker)
    texts = [call(folder, tool, "model", "predict", f"{out}/predictor.onnx", "new.csv") for out in ("alone", "fleet")]
    answers = [pd.read_csv(io.StringIO(text), converters={"class": str}) for text in texts]
    return [case.score(rows.iloc[:, -1] if case.is_number else rows["class"]) for rows in answers]


def line_of(name: str, case: Case, without: float, floored: float) -> str:
    digits = 2 if case.is_number else 3
    misses = floored > without * (1 + ERROR_MARGIN) if case.is_number else floored < without - F1_MARGIN
    mark = "**" if misses else ""
    return f"| `{name}` | {'error' if case.is_number else 'F1'} | {without:.{digits}f} | {mark}{floored:.{digits}f}{mark} |"


def main() -> None:
    data, tool, agent = (Path(word).resolve() for word in sys.argv[1:4])
    print("| set | figure | no minimum | minimum of five |")
    print("|---|---|---:|---:|")
    with tempfile.TemporaryDirectory() as work, fleet(Path(work), tool, agent, sys.argv[4]) as broker:
        for path in sys.argv[5:] or SETS:
            name, case = Path(path).name, SETS[path](data / path)
            runs = [figures_of(case, f"{name}-{seed}", seed, Path(work, f"{name}-{seed}"), tool, broker) for seed in SEEDS]
            without, floored = np.mean(runs, axis=0)
            print(line_of(name, case, without, floored), flush=True)


if __name__ == "__main__":
    main()
