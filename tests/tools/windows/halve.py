"""An own loop whose weights exceed the buffer of a pipe, and whose output fits no code page."""

import flameedge
import numpy

model = {"gains": numpy.full(300_000, 8, numpy.float32)}
for _ in flameedge.rounds(model, rows=5):
    model["gains"] /= 2
    print(f"██ κέρδος {model['gains'].mean():.0f}")
