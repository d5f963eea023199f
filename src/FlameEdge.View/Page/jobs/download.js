import { harmless } from "../base/actions.js";
import { fetchModel } from "../base/requests.js";
import { saveAs } from "../charts/saving.js";

const endings = { onnx: "onnx", c: "h" };

/** The action that saves a version's model, or a job's unfinished one, in the format "onnx" or "c". */
export const download = (name, format, file = name) => ({
  target: name,
  wayBack: harmless,
  async send() {
    const { answer, problem } = await fetchModel(name, format);
    if (problem === null) {
      saveAs(file, answer.type === "application/x-safetensors" ? "safetensors" : endings[format], answer);
    }

    return problem;
  },
});
