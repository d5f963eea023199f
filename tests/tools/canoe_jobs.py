"""Runs the gearbox in stretches as whole jobs with the defaults, for ./test long canoe-paper.

    python3 canoe_jobs.py TOOL STREAMS SEED...

TOOL is flame-edge.dll, and STREAMS the folder that canoe_stretches.py has written. Prints a row of the report.
"""
import json
import subprocess
import sys
import tempfile
from dataclasses import dataclass
from pathlib import Path
from statistics import mean, median

# The fault comes after 150 batches, of which the default warm-up takes 50.
FAULT_BATCH, CHANGED_BATCHES, COMPARED_BATCHES = 100, 120, 30
JOB = """
job: gearbox
topology:
  roles: [{ name: site, isDataConsumer: true }, { name: directory }]
  channels:
    - { name: metadata, pair: [site, directory], funcTags: { site: [announce], directory: [collect] } }
    - { name: request, pair: [site, directory], funcTags: { site: [ask], directory: [rank] } }
    - { name: packet, pair: [site, site], funcTags: { site: [exchange] } }
datasets:
  - { name: target, path: site-0.npz, classes: 6 }
  - { name: helper, path: site-1.npz, classes: 6 }
  - { name: test, path: test.npz, classes: 6 }
evaluation: test
model: { kind: onnx, path: cnn-1d.onnx }
training: { batchSize: 16 }
"""


@dataclass
class Run:
    """The target's accuracy after each batch of the fault, and that of the model which it leaves."""

    curve: list[float]
    final: float
    is_helped: bool

    def batches_to(self, goal: float) -> int:
        return next((batch for batch, accuracy in enumerate(self.curve, 1) if accuracy >= goal), CHANGED_BATCHES + 1)


def run(tool: str, stream: Path, *settings: str) -> Run:
    job = stream / "job.yaml"
    job.write_text(JOB)
    with tempfile.TemporaryDirectory() as out:
        options = [word for setting in settings for word in ("--set", setting)]
        subprocess.run(["dotnet", tool, "run", job, "--out", out, *options], check=True, stdout=subprocess.DEVNULL, timeout=900)
        lines = map(json.loads, Path(out, "events.jsonl").read_text().splitlines())
        events = [event for event in lines if event.get("site") == "site_0" and event.get("batch", -1) >= FAULT_BATCH]
        final = json.loads(Path(out, "site_0", "site.json").read_text())["score"]["accuracy"]
    fault = next((event["classes"] for event in events if event["event"] == "request"), None)
    curve = [100 * event["accuracy"] for event in events if event["event"] == "score"]
    return Run(curve, 100 * final, any(event.get("accepted") and event["classes"] == fault for event in events))


def main(tool: str, streams: str, *seeds: str) -> None:
    rows = []
    for seed in seeds:
        stretches = Path(streams, f"gearbox-stretches-{seed}")
        helped = run(tool, stretches, "canoe.scoreEvery=1")
        alone = run(tool, stretches, "canoe.scoreEvery=1", "canoe.collaborates=false")
        shuffled = run(tool, Path(streams, f"gearbox-shuffled-{seed}"))
        goal = 0.95 * mean(alone.curve[-COMPARED_BATCHES:])
        gained = mean(helped.curve[:COMPARED_BATCHES]) - mean(alone.curve[:COMPARED_BATCHES])
        rows.append((helped.is_helped, alone.batches_to(goal) / helped.batches_to(goal), gained, helped.final, alone.final, shuffled.final))
        print(seed, *(round(figure, 1) for figure in rows[-1]), file=sys.stderr)

    helps, sooner, gains, *finals = zip(*rows, strict=True)
    cells = [f"{sum(helps)} of {len(helps)}", f"**{median(sooner):.1f}** ({min(sooner):.1f})", f"{median(gains):+.1f} ({min(gains):+.1f})"]
    print("jobs |", " | ".join(cells + [f"{median(final):.0f} % ({min(final):.0f})" for final in finals]), "|")


if __name__ == "__main__":
    if len(sys.argv) < 4:
        sys.exit(__doc__)
    main(*sys.argv[1:])
