"""Writes the pictures of this folder: one gradient with noise, in each form that takes another path through the decoders."""

import random
from pathlib import Path
from typing import Any

from PIL import Image

FORMS: dict[str, tuple[str, dict[str, Any]]] = {
    "420.jpg": ("RGB", {"subsampling": 2}),
    "422-restarts.jpg": ("RGB", {"subsampling": 1, "restart_marker_blocks": 2, "optimize": True}),
    "444-progressive.jpg": ("RGB", {"subsampling": 0, "progressive": True}),
    "grey.jpg": ("L", {"optimize": True}),
    "cmyk.jpg": ("CMYK", {"optimize": True}),
    "rgba.png": ("RGBA", {"compress_level": 0}),
    "rgb.png": ("RGB", {}),
    "palette.png": ("P", {"bits": 4}),
    "deep.png": ("I;16", {}),
    "rgb.bmp": ("RGB", {}),
    "palette.bmp": ("P", {}),
    "lzw.tif": ("RGB", {"compression": "tiff_lzw"}),
    "packbits.tif": ("L", {"compression": "packbits"}),
    "deflate.tif": ("RGBA", {"compression": "tiff_adobe_deflate"}),
    "fax.tif": ("1", {"compression": "group4"}),
}

noise = random.Random(1)
pixels = bytes(min(255, 6 * x + 3 * y + noise.randrange(16)) for y in range(17) for x in range(35) for _ in range(3))
picture = Image.frombytes("RGB", (35, 17), pixels)
for name, (mode, options) in FORMS.items():
    small = picture if name.endswith(".jpg") else picture.crop((0, 0, 19, 5))
    (small.quantize(16) if mode == "P" else small.convert("L").convert(mode) if mode == "I;16" else small.convert(mode)).save(
        Path(__file__).with_name(name), **options
    )

# The decoder shrinks a picture of this size while it decodes it.
Image.linear_gradient("L").resize((800, 784)).convert("RGB").save(Path(__file__).with_name("large.jpg"), quality=5, optimize=True)
