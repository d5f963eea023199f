"""Exports the models of OtherToolTests, and writes the answers of their own tools to answers.json.

    micromamba create -p /tmp/tools -c conda-forge scikit-learn=1.9 skl2onnx=1.20 onnxmltools=1.16 py-xgboost-cpu=2.1 lightgbm=4.7 pandas
    /tmp/tools/bin/python make.py
"""

import json
from collections.abc import Sequence
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

import numpy as np
import pandas as pd  # type: ignore
from lightgbm import LGBMClassifier, LGBMRegressor  # type: ignore
from numpy.typing import NDArray
from onnxmltools import convert_lightgbm, convert_xgboost  # type: ignore
from onnxmltools.convert.common.data_types import FloatTensorType  # type: ignore
from skl2onnx import to_onnx  # type: ignore
from sklearn import (  # type: ignore
    calibration,
    compose,
    ensemble,
    linear_model,
    multiclass,
    naive_bayes,
    neighbors,
    neural_network,
    pipeline,
    preprocessing,
    svm,
)
from xgboost import XGBClassifier, XGBRegressor  # type: ignore

COLUMNS = ["amps", "heat", "flow"]
TWO = ["ok", "worn"]
THREE = ["broken", "ok", "worn"]
PLAIN = {"zipmap": False}


@dataclass(frozen=True)
class Kind:
    """A model, its labels (none for a regressor), and how it is exported."""

    model: Any
    labels: Sequence[str] | Sequence[int] = ()
    options: dict[str, Any] = field(default_factory=dict)
    sample: str = "float32"
    opset: int | None = None

    def table(self, rows: NDArray[np.float32]) -> Any:
        """The rows as the model gets them."""
        return pd.DataFrame(rows, columns=COLUMNS) if self.sample == "frame" else rows.astype(self.sample)


def calibrated(model: Any) -> Any:
    """The model with probabilities."""
    return calibration.CalibratedClassifierCV(model, ensemble=False)


def scaled(model: Any) -> Any:
    """A pipeline with a scaler before the model."""
    return pipeline.make_pipeline(preprocessing.StandardScaler(), model)


def kinds() -> dict[str, Kind]:
    """The files by their names."""
    trees: dict[str, Any] = {"n_estimators": 4, "max_depth": 3, "random_state": 0}
    light: dict[str, Any] = {**trees, "learning_rate": 0.5, "min_child_samples": 5, "verbose": -1}
    by_name = compose.make_column_transformer((preprocessing.StandardScaler(), COLUMNS))
    return {
        "logistic": Kind(scaled(linear_model.LogisticRegression()), THREE),
        "logistic-from-1": Kind(linear_model.LogisticRegression(), [1, 2, 3], PLAIN),
        "logistic-capitals": Kind(linear_model.LogisticRegression(), ["Worn", "broken", "ok"]),
        "logistic-opset-12": Kind(linear_model.LogisticRegression(), TWO, opset=12),
        "logistic-double": Kind(linear_model.LogisticRegression(), TWO, sample="float64"),
        "logistic-frame": Kind(pipeline.make_pipeline(by_name, linear_model.LogisticRegression()), TWO, sample="frame"),
        "linear-svc": Kind(svm.LinearSVC(random_state=0), TWO),
        "svc-two": Kind(svm.SVC(), TWO),
        "svc-two-numbers": Kind(scaled(svm.SVC()), [-1, 1], PLAIN),
        "svc-raw": Kind(svm.SVC(), TWO, {"raw_scores": True}),
        "svc-three": Kind(svm.SVC(), THREE),
        "svc-pairs": Kind(svm.SVC(decision_function_shape="ovo"), THREE),
        "svc-probability": Kind(svm.SVC(probability=True, random_state=0), THREE),
        "svc-rest": Kind(multiclass.OneVsRestClassifier(svm.SVC()), THREE),
        "svc-rest-calibrated": Kind(multiclass.OneVsRestClassifier(calibrated(svm.SVC())), THREE),
        "svc-bagging": Kind(ensemble.BaggingClassifier(svm.SVC(), n_estimators=2, random_state=0), TWO),
        "svc-stacking": Kind(ensemble.StackingClassifier([("svc", svm.SVC())]), TWO),
        "svc-bagging-calibrated": Kind(ensemble.BaggingClassifier(calibrated(svm.LinearSVC(random_state=0)), 2, random_state=0), TWO),
        "svc-stacking-calibrated": Kind(ensemble.StackingClassifier([("svc", calibrated(svm.SVC()))]), TWO),
        "forest-two": Kind(ensemble.RandomForestClassifier(10, random_state=0), TWO),
        "forest-numbers": Kind(ensemble.RandomForestClassifier(**trees), [-1, 2, 10], PLAIN),
        "boosting": Kind(ensemble.GradientBoostingClassifier(**trees), [0, 1]),
        "adaboost": Kind(ensemble.AdaBoostClassifier(n_estimators=4, random_state=0), THREE),
        "bayes": Kind(naive_bayes.GaussianNB(), THREE),
        "network": Kind(scaled(neural_network.MLPClassifier((6,), solver="lbfgs", random_state=0)), THREE),
        "neighbours": Kind(neighbors.KNeighborsClassifier(), TWO),
        "neighbours-cdist": Kind(neighbors.KNeighborsClassifier(), TWO, {"optim": "cdist"}),
        "xgboost-two": Kind(XGBClassifier(**trees), [0, 1]),
        "xgboost-three": Kind(XGBClassifier(**trees), [0, 1, 2]),
        "lightgbm-two": Kind(LGBMClassifier(**light), [1, 2], PLAIN),
        "lightgbm-three": Kind(LGBMClassifier(**light), THREE),
        "ridge-number": Kind(scaled(linear_model.Ridge())),
        "svr-number": Kind(scaled(svm.SVR(C=30))),
        "forest-number": Kind(ensemble.RandomForestRegressor(**trees)),
        "xgboost-number": Kind(XGBRegressor(**trees)),
        "lightgbm-number": Kind(LGBMRegressor(**light)),
    }


def rows_of(seed: int, count: int, classes: int) -> tuple[NDArray[np.float32], NDArray[np.int64]]:
    """Rows of overlapping classes, and the index of each row's class."""
    draw = np.random.default_rng(seed)
    index = np.arange(count, dtype=np.int64) % classes
    columns = [draw.normal(5 + 2 * index, 1), draw.normal(4 + 2 * (index % 2), 1.5), draw.normal(0, 1, count)]
    return np.column_stack(columns).round(3).astype(np.float32), index


def export(kind: Kind, rows: NDArray[np.float32]) -> bytes:
    """The file of a fitted model, from the usual converter of its tool."""
    inputs = [("input", FloatTensorType([None, len(COLUMNS)]))]
    if type(kind.model).__module__.startswith("xgboost"):
        model = convert_xgboost(kind.model, initial_types=inputs)
    elif type(kind.model).__module__.startswith("lightgbm"):
        model = convert_lightgbm(kind.model, initial_types=inputs, **kind.options)
    else:
        model = to_onnx(kind.model, kind.table(rows[:1]), options=kind.options or None, target_opset=kind.opset)
    model.graph.name = "model"  # The converters draw a name.
    return bytes(model.SerializeToString())


def answers_of(kind: Kind, rows: NDArray[np.float32]) -> dict[str, list[Any]]:
    """What the model's own tool predicts, with the highest probability if it has one."""
    answers = kind.model.predict(kind.table(rows))
    if not kind.labels:
        return {"numbers": [round(float(one), 3) for one in answers]}
    found: dict[str, list[Any]] = {"classes": [str(one) for one in kind.model.classes_], "labels": [str(one) for one in answers]}
    if hasattr(kind.model, "predict_proba"):
        found["probabilities"] = [round(float(one), 4) for one in kind.model.predict_proba(kind.table(rows)).max(axis=1)]
    return found


def write(folder: Path, models: dict[str, Kind]) -> None:
    """Writes each model, the unseen rows, and the answers for them."""
    # A split lies halfway between two learned values. LightGBM's export rounds it to float32, so no unseen value is on one.
    unseen = (rows_of(seed=2, count=120, classes=3)[0] + 0.0002).round(4).astype(np.float32)
    lines = [",".join(COLUMNS), *(",".join(f"{value:.4f}" for value in row) for row in unseen)]
    (folder / "rows.csv").write_text("\n".join(lines) + "\n")
    answers = []
    for name, kind in models.items():
        # Classes of equal size can give exact ties, which scikit-learn's boosting and its own export break differently.
        rows, index = rows_of(seed=1, count=91, classes=len(kind.labels) or 3)
        kind.model.fit(kind.table(rows), np.array(kind.labels)[index] if kind.labels else 100 + 10 * rows[:, 0] - rows[:, 1] ** 2)
        (folder / f"{name}.onnx").write_bytes(export(kind, rows))
        answers.append(f'"{name}":{json.dumps(answers_of(kind, unseen), separators=(",", ":"))}')
    (folder / "answers.json").write_text("{\n" + ",\n".join(answers) + "\n}\n")


if __name__ == "__main__":
    write(Path(__file__).parent, kinds())
