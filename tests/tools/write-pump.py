"""write-pump.py FOLDER ROWS: writes the same table as pump.csv and pump.xlsx."""
import csv
import datetime
import random
import sys

import xlsxwriter

folder, rows = sys.argv[1], int(sys.argv[2])
random.seed(1)


def table():
    yield ["time", "oil", "current", "state"]
    for minute in range(rows):
        is_hot = minute % 10_000 >= 9_500
        time = datetime.datetime(2026, 1, 1) + datetime.timedelta(minutes=minute)
        yield [time, round(random.gauss(60 if is_hot else 52, 1), 2), round(random.gauss(9, 0.2), 2), "hot" if is_hot else "normal"]


with open(f"{folder}/pump.csv", "w", newline="") as text:
    with xlsxwriter.Workbook(f"{folder}/pump.xlsx", {"default_date_format": "yyyy-mm-dd hh:mm"}) as book:
        lines, sheet = csv.writer(text), book.add_worksheet()
        for at, row in enumerate(table()):
            lines.writerow(row)
            sheet.write_row(at, 0, row)
