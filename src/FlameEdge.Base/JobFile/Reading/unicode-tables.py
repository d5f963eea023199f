"""Writes the tables that ComposedText needs, from the Unicode data of this Python.

Usage, in this folder: python3 unicode-tables.py > UnicodeTables.cs
"""
import sys
import textwrap
import unicodedata

LEVEL = " " * 8


def table(summary, name, rows):
    # A row stays on one line.
    items = " ".join("~".join(f"0x{number:X}," for number in row) for row in rows)
    lines = textwrap.fill(items, 140, initial_indent=LEVEL, subsequent_indent=LEVEL).replace("~", " ")
    return f"    /// <summary>{summary}</summary>\n    public static ReadOnlySpan<int> {name} =>\n    [\n{lines}\n    ];"


composed, replaced, classes = [], [], []
for point in range(sys.maxunicode + 1):
    character = chr(point)
    parts = unicodedata.decomposition(character)
    if parts and not parts.startswith("<"):
        row = ([point] + [int(part, 16) for part in parts.split()] + [0])[:3]
        (composed if unicodedata.normalize("NFC", character) == character else replaced).append(row)
    combining = unicodedata.combining(character)
    if combining and classes and classes[-1][1:] == [point - 1, combining]:
        classes[-1][1] = point
    elif combining:
        classes.append([point, point, combining])

print("// Written by unicode-tables.py in this folder. Do not edit.")
print("namespace FlameEdge.JobFile.Reading;\n")
print(f"/// <summary>Facts of the Unicode Character Database {unicodedata.unidata_version}, three numbers a row.</summary>")
print("internal static class UnicodeTables\n{")
print(table("Characters of the composed form, each with its two parts.", "Composed", composed) + "\n")
print(table("Characters that the composed form replaces, each with its parts. The second is 0 if there is only one.", "Replaced", replaced) + "\n")
print(table("The first and the last of a range of marks, and their canonical combining class.", "Classes", classes))
print("}")
