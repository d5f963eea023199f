"""Writes the pictures of this sample: metal washers on a belt, some of them with a scratch. It needs Pillow."""

import math
import random
from pathlib import Path

from PIL import Image, ImageDraw, ImageFilter

chance = random.Random(1)


def washer(is_scratched: bool) -> Image.Image:
    picture = Image.new("L", (96, 72), chance.randint(35, 55))
    draw = ImageDraw.Draw(picture)
    x, y = chance.randint(40, 56), chance.randint(33, 39)
    draw.circle((x, y), 30, fill=chance.randint(130, 160))
    if is_scratched:
        angle, turn = chance.uniform(0, 2 * math.pi), chance.uniform(1, 1.6)
        draw.line([(x + 25 * math.cos(end), y + 25 * math.sin(end)) for end in (angle, angle + turn)], fill=245, width=2)
    draw.circle((x, y), 8, fill=45)
    return picture.filter(ImageFilter.GaussianBlur(0.6)).point(lambda level: level + chance.randint(-3, 3))


for folder, count in {"labelled": 20, "new": 2}.items():
    for name in ["ok", "scratched"]:
        Path(__file__).parent.joinpath(folder, name).mkdir(parents=True, exist_ok=True)
        for number in range(1, count + 1):
            washer(name == "scratched").save(Path(__file__).parent / folder / name / f"{number:02}.jpg", quality=70, optimize=True)
