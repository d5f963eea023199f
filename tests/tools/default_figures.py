"""Sets the defaults of `flame-edge run` beside those of LightGBM, and prints the table of docs/reports/defaults.md.

Usage: default_figures.py DATA CACHE TOOL RELEASED_TOOL [SET...]
CACHE keeps each figure under a hash of its rows and its program, so a second run measures only what has changed.
"""

import hashlib
import io
import subprocess
import sys
import tempfile
from collections.abc import Callable
from dataclasses import dataclass
from functools import cache
from pathlib import Path

import lightgbm
import numpy as np
import pandas as pd
from sklearn.metrics import f1_score, mean_absolute_error

SEEDS = (0, 1, 2)
FAILED_READ = 4294967295
F1_MARGIN = 0.01
ERROR_MARGIN = 0.03


@dataclass(frozen=True)
class Case:
    """The rows of each site, and new rows to score on. Their last column is the label."""

    sites: list[pd.DataFrame]
    test: pd.DataFrame
    is_number: bool = False

    @property
    def label(self) -> str:
        return str(self.test.columns[-1])

    def score(self, answers: pd.Series) -> float:
        truth = self.test[self.label]
        if self.is_number:
            return float(mean_absolute_error(truth, answers))
        # A row without a class counts as a miss, and not as a class of its own.
        classes = sorted({*truth.astype(str), *answers.astype(str)} - {""})
        return float(f1_score(truth.astype(str), answers.astype(str), labels=classes, average="macro"))

    def misses(self, figure: float, goal: float) -> bool:
        return figure > goal * (1 + ERROR_MARGIN) if self.is_number else figure < goal - F1_MARGIN


def case_of(sites: list[pd.DataFrame], test: pd.DataFrame, label: str, without: str = "", is_number: bool = False) -> Case:
    def chosen(rows: pd.DataFrame) -> pd.DataFrame:
        rows = rows.rename(columns=str.strip).dropna(subset=label).reset_index(drop=True)
        return rows[[name for name in rows if name not in [label, *without.split(",")]] + [label]]

    return Case([chosen(site) for site in sites], chosen(test), is_number)


def stretches(rows: pd.DataFrame, count: int = 3) -> list[pd.DataFrame]:
    return [rows.iloc[part] for part in np.array_split(np.arange(len(rows)), count)]


def by_blocks(rows: pd.DataFrame, label: str, without: str = "") -> Case:
    """Every fourth block of 50 rows is new."""
    is_new = np.arange(len(rows)) // 50 % 4 == 3
    return case_of(stretches(rows[~is_new]), rows[is_new], label, without)


def windows(rows: pd.DataFrame, label: str, samples: int) -> pd.DataFrame:
    """LightGBM takes no signals, so both programs get the same four figures of each window."""
    runs = (rows[label] != rows[label].shift()).cumsum()
    groups = rows.groupby([runs, rows.groupby(runs).cumcount() // samples])
    figures = groups[[name for name in rows if name != label]].agg(["mean", "std", "min", "max"]).round(5)
    figures.columns = [" ".join(name) for name in figures.columns]
    return figures.assign(**{label: groups[label].first()})[groups.size() == samples]


def plant(folder: Path, label: str, without: str = "", is_number: bool = False, samples: int = 0) -> Case:
    tables = {path.name: pd.read_csv(path) for path in sorted(folder.glob("*.csv.gz"))}
    if samples:
        tables = {name: windows(rows, label, samples) for name, rows in tables.items()}
    test = tables.pop("test.csv.gz")
    return case_of(list(tables.values()), test, label, without, is_number)


def air(folder: Path) -> Case:
    stations = [pd.read_csv(path) for path in sorted(folder.glob("*.csv.gz"))][::3]
    test = pd.concat(rows[rows.year >= 2016][::7] for rows in stations)
    return case_of([rows[rows.year < 2016][::7] for rows in stations], test, "PM2.5", "No,year,day,PM10,station", is_number=True)


def digits(folder: Path) -> Case:
    rows = pd.read_csv(folder / "digits.csv.gz")
    return case_of(stretches(rows[:1437]), rows[1437:], "label")


def insects(folder: Path) -> Case:
    rows = pd.read_csv(folder / "gradual_balanced.csv.gz", names=[*(f"f{n}" for n in range(33)), "species"])
    return by_blocks(rows[::3].assign(species=lambda some: "s" + some.species.astype(str)), "species")


def office(folder: Path) -> Case:
    learned, test = (pd.read_csv(folder / f"occupancy_{name}.csv.gz") for name in ("train", "test"))
    return case_of(stretches(learned), test, "Occupancy", "date")


def pump(folder: Path) -> Case:
    records = [pd.read_csv(folder / f"valve1/{n}.csv", sep=";").astype({"anomaly": int})[::2] for n in range(16)]
    return case_of([pd.concat(records[n::4]) for n in range(3)], pd.concat(records[3::4]), "anomaly", "datetime,changepoint")


def phones(folder: Path) -> Case:
    rows = pd.read_csv(folder / "wisdm_windows.csv.gz")
    return case_of(stretches(rows[rows.split == "train"]), rows[rows.split == "test"], "activity", "id,user,split")


SETS: dict[str, Callable[[Path], Case]] = {
    "plants/ai4i": lambda folder: plant(folder, "Machine failure", "UDI,Product ID,TWF,HDF,PWF,OSF,RNF"),
    "plants/gearbox": lambda folder: plant(folder, "state", samples=256),
    "plants/hydraulic": lambda folder: plant(folder, "accumulator", samples=60),
    "digits": digits,
    "insects": insects,
    "occupancy": office,
    "room-occupancy": lambda folder: by_blocks(pd.read_csv(folder / "room_occupancy.csv.gz"), "Room_Occupancy_Count", "Date,Time"),
    "skab": pump,
    "weather-drift": lambda folder: by_blocks(pd.read_csv(folder / "weather.csv.gz"), "rain"),
    "wisdm-har": phones,
    "beijing-air": air,
    "plants/gas-turbine": lambda folder: plant(folder, "NOX", is_number=True),
    "plants/steel-energy": lambda folder: plant(folder, "Usage_kWh", "date,CO2(tCO2)", is_number=True),
}


def with_failed_read(case: Case, seed: int) -> Case:
    """All measured values of one row fail, also a measured label. The row is early in its file, so that it is learned from."""
    sites = [site.copy() for site in case.sites]
    site = sites[seed % len(sites)]
    columns = [name for name in site.select_dtypes("number") if case.is_number or name != case.label]
    site[columns] = site[columns].astype(float)
    site.loc[np.random.default_rng(seed).integers(len(site) // 2), columns] = FAILED_READ
    return Case(sites, case.test, case.is_number)


def with_unlike_sites(case: Case, seed: int) -> Case:
    """Each class is at two of three sites. The classes of a measured label are the thirds of its values."""
    rows = pd.concat(case.sites, ignore_index=True)
    classes = pd.qcut(rows[case.label], 3, labels=False) if case.is_number else pd.factorize(rows[case.label], sort=True)[0]
    site = (classes + seed + np.random.default_rng(seed).integers(2, size=len(rows))) % 3
    return Case([rows[site == number] for number in range(3)], case.test, case.is_number)


def without_held_rows(case: Case) -> Case:
    """The rows that `run` learns from: it holds out the last fifth of each class at each site."""

    def learned(site: pd.DataFrame) -> pd.DataFrame:
        groups = site.groupby(np.zeros(len(site)) if case.is_number else site[case.label])[case.label]
        return site[groups.cumcount(ascending=False) >= groups.transform("size") // 5]

    return Case([learned(site) for site in case.sites], case.test, case.is_number)


def of_lightgbm(case: Case, seed: int) -> float:
    learned = sum(map(len, case.sites))
    rows = pd.concat([*case.sites, case.test], ignore_index=True)
    labels = rows.pop(case.label)
    rows = rows.astype({name: "category" for name in rows.select_dtypes(exclude="number")}).set_axis(range(rows.shape[1]), axis=1)
    model = (lightgbm.LGBMRegressor if case.is_number else lightgbm.LGBMClassifier)(random_state=seed, n_jobs=1, verbose=-1)
    return case.score(pd.Series(model.fit(rows[:learned], labels[:learned]).predict(rows[learned:])))


def of_tool(tool: Path, case: Case, seed: int) -> float:
    with tempfile.TemporaryDirectory() as folder:

        def run(*words: str) -> str:
            done = subprocess.run([tool, *words], cwd=folder, capture_output=True, text=True, timeout=1800)
            if done.returncode != 0:
                sys.exit(f"{tool} {' '.join(words)} has failed: {done.stderr}")
            return done.stdout

        names = [f"site-{number}.csv" for number in range(len(case.sites))]
        for name, site in zip(names, case.sites, strict=True):
            site.to_csv(Path(folder, name), index=False)
        case.test.drop(columns=case.label).to_csv(Path(folder, "new.csv"), index=False)
        run("run", *names, "--label", case.label, "--set", f"seed={seed}", "--simulate", "--out", "out")
        answers = pd.read_csv(io.StringIO(run("model", "predict", "out/predictor.onnx", "new.csv")), converters={"class": str})
        return case.score(answers.iloc[:, -1] if case.is_number else answers["class"])


@cache
def hash_of(tool: Path) -> str:
    return hashlib.sha256(b"".join(path.read_bytes() for path in sorted(tool.parent.glob("[Ff]lame*.dll")))).hexdigest()


def mean_figure(folder: Path, tool: Path | None, cases: list[Case]) -> float:
    """The mean over the seeds, of the tool or else of LightGBM."""
    figures = []
    for seed, case in zip(SEEDS, cases, strict=True):
        texts = [hash_of(tool) if tool else lightgbm.__version__, str(seed), *(rows.to_csv() for rows in [*case.sites, case.test])]
        path = folder / hashlib.sha256("".join(texts).encode()).hexdigest()
        if not path.exists():
            path.write_text(repr(of_tool(tool, case, seed) if tool else of_lightgbm(case, seed)))
        figures.append(float(path.read_text()))
    return float(np.mean(figures))


def line_of(name: str, case: Case, folder: Path, tool: Path, released: Path) -> str:
    def text(figure: float) -> str:
        return f"{figure:.3f}" if not case.is_number else f"{figure:.2f}" if figure < 1000 else "over 1000"

    clean = [case for _ in SEEDS]
    failed = [with_failed_read(case, seed) for seed in SEEDS]
    unlike = [with_unlike_sites(case, seed) for seed in SEEDS]
    goal = mean_figure(folder, None, clean)
    others = [goal, mean_figure(folder, None, [without_held_rows(case) for _ in SEEDS])]
    others += [mean_figure(folder, None, failed), mean_figure(folder, released, clean)]
    ours = [mean_figure(folder, tool, cases) for cases in (clean, failed, unlike)]
    cells = [f"`{Path(name).name}`", "error" if case.is_number else "F1", str(sum(map(len, case.sites))), *map(text, others)]
    cells += [f"**{text(figure)}**" if case.misses(figure, goal) else text(figure) for figure in ours]
    return f"| {' | '.join(cells)} |"


def main() -> None:
    data, folder, tool, released = (Path(word).resolve() for word in sys.argv[1:5])
    folder.mkdir(parents=True, exist_ok=True)
    print("| set | figure | rows | LightGBM | LightGBM, 80 % | LightGBM, failed read | 0.5.0 | clean | failed read | unlike sites |")
    print("|---|---|---:|---:|---:|---:|---:|---:|---:|---:|")
    for name in sys.argv[5:] or SETS:
        print(line_of(name, SETS[name](data / name), folder, tool, released), flush=True)


if __name__ == "__main__":
    main()
