"""Writes the Parquet files of ParquetPageTests with pyarrow, into this folder. The test computes the same rows."""
from pathlib import Path

import pyarrow as pa
import pyarrow.parquet as pq

ROWS = range(300)
TABLE = pa.table(
    [
        [row % 3 == 0 for row in ROWS],
        [None if row % 7 == 3 or 128 <= row < 192 else 40 <= row < 250 for row in ROWS],
        [None if row % 11 == 0 else {"on": None if row % 5 == 0 else row % 2 == 1} for row in ROWS],
        [None if row % 13 == 0 else row - 20 for row in ROWS],
        [None if row % 17 == 0 else row % 9 / 4 for row in ROWS],
        [None if row % 19 == 0 else f"s{row % 4}" for row in ROWS],
    ],
    schema=pa.schema(
        [
            pa.field("third", pa.bool_(), nullable=False),
            ("trip", pa.bool_()),
            ("motor", pa.struct([("on", pa.bool_())])),
            ("count", pa.int64()),
            ("oil", pa.float64()),
            ("state", pa.string()),
        ]
    ),
)


def write(name, version, compression, **options):
    # Three row groups, and pages of 64 rows. One page of 'trip' has no value.
    pq.write_table(
        TABLE,
        Path(__file__).with_name(f"{name}.parquet"),
        data_page_version=version,
        compression=compression,
        row_group_size=128,
        write_batch_size=64,
        data_page_size=1,
        store_schema=False,
        **options,
    )


for codec in ["none", "snappy", "gzip", "zstd", "brotli", "lz4"]:
    write(f"v2-{codec}", "2.0", codec)
write("v1-snappy", "1.0", "snappy")
write("v1-rle", "1.0", "snappy", use_dictionary=False, column_encoding={name: "RLE" for name in ["third", "trip", "motor.on"]})
