"""Prints what finished runs needed to reach an accuracy: python3 reached.py ACCURACY FOLDER…

It counts time and bytes as `flame-edge compare` does: both directions and all levels, without the local networks.
"""

import argparse
import json
from pathlib import Path


def describe(folder: Path, accuracy: float) -> str:
    rounds = json.loads((folder / "result.json").read_text(encoding="utf-8"))["rounds"]
    sent = 0
    for one in rounds:
        sent += sum(channel["up"] + channel["down"] for channel in one["traffic"].values() if not channel.get("isLocal"))
        if (one.get("accuracy") or 0) >= accuracy:
            return f"reached {accuracy:g} in round {one['round']}, after {one['elapsedSeconds']:.1f} s and {sent / 1e6:.2f} MB"
    return f"has not reached {accuracy:g} in {len(rounds)} rounds"


if __name__ == "__main__":
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("accuracy", type=float, help="such as 0.9")
    parser.add_argument("folders", type=Path, nargs="+", help="the --out folders of the runs")
    arguments = parser.parse_args()
    for run in arguments.folders:
        if not (run / "result.json").is_file():
            parser.error(f"{run} has no result.json. Name the folder of a finished run.")
        print(run.name, describe(run, arguments.accuracy))
