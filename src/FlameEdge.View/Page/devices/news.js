import { write } from "../base/dom.js";
import { count } from "../base/words.js";

// Alarms that arrive together are announced together. Only the first few are named, so that a listener can follow.
const collectFor = 2_000;
const most = 3;

/** Announces new alarms to screen readers. */
export class News {
  #alarms = [];
  #timer = 0;

  /** @param region The live region. */
  constructor(region) {
    this.region = region;
  }

  add(rows) {
    this.#alarms.push(...rows);
    if (this.#alarms.length > 0 && this.#timer === 0) {
      this.#timer = setTimeout(() => this.#tell(), collectFor);
    }
  }

  #tell() {
    const texts = this.#alarms.slice(0, most).map(row => row.alarm?.text ?? `${row.name}: ${row.text}`);
    const head = this.#alarms.length === 1 ? "New alarm" : `${count(this.#alarms.length)} new alarms`;
    write(this.region, `${head}: ${texts.join("; ")}${this.#alarms.length > most ? "; and others" : ""}`);
    this.#alarms = [];
    this.#timer = 0;
  }
}
