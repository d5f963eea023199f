"""other_program.py logger|viewer|backup FILE...: has the files open until the file 'opened' is deleted."""

import sys
import time
from contextlib import ExitStack, suppress
from pathlib import Path

kind, *names = sys.argv[1:]
signal = Path("opened")


def open_all() -> ExitStack:
    files = ExitStack()
    for name in names:
        with suppress(FileNotFoundError, PermissionError):
            files.enter_context(open(name, "a" if kind == "logger" else "r"))
    return files


held = open_all()
signal.touch()
while signal.exists():
    time.sleep(1)
    if kind == "backup":
        held.close()
        time.sleep(0.2)
        held = open_all()
