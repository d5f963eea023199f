import { colours } from "./colours.js";
import { markOf, plot } from "./plot.js";

// The size is the same on every screen, so that a picture from a phone is readable in a report.
const width = 1_200;
const size = 15;
const sharpness = 2;

// XML knows none of these, and a device's name can have them.
// eslint-disable-next-line no-control-regex
const unknownToXml = /[\0-\x08\x0b\x0c\x0e-\x1f\ufffe\uffff]/g;

/** The chart as a PNG file with its title and its mark. */
export async function pictureOf(model, title) {
  const drawn = plot(model, { width, size, theme: colours(), title });
  const { element } = drawn;
  element.append(markOf(model, drawn, colours()) ?? "");
  const text = new XMLSerializer().serializeToString(element).replace(unknownToXml, "").toWellFormed();
  const address = URL.createObjectURL(new Blob([text], { type: "image/svg+xml" }));
  try {
    const image = new Image();
    image.src = address;
    await image.decode();
    const canvas = document.createElement("canvas");
    canvas.width = width * sharpness;
    canvas.height = element.getAttribute("height") * sharpness;
    canvas.getContext("2d").drawImage(image, 0, 0, canvas.width, canvas.height);
    return await new Promise((done, fail) => canvas.toBlob(blob => blob ? done(blob) : fail(new Error("no picture")), "image/png"));
  } finally {
    URL.revokeObjectURL(address);
  }
}
