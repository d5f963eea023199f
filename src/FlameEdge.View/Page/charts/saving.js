const kept = 60_000;

/** Downloads a file. Its name has no character that an operating system may reject. */
export function saveAs(name, ending, blob) {
  const safe = name.normalize("NFC").replace(/[^\p{L}\p{M}\p{N}]+/gu, "-").slice(0, 80).replace(/^-+|-+$/g, "") || "chart";
  const time = new Date().toISOString().slice(0, 16).replace(/[-:]/g, "").replace("T", "-");
  const link = document.createElement("a");
  link.href = URL.createObjectURL(blob);
  link.download = `${safe}-${time}.${ending}`;
  document.body.append(link); // Firefox only follows links that are in the document.
  link.click();
  link.remove();
  setTimeout(() => URL.revokeObjectURL(link.href), kept);
}
