import { write } from "./dom.js";
import { clock } from "./words.js";

/** Shows the connection to the broker. A lost connection is prominent, because the rest of the page may be out of date. */
export class Connection {
  #lostAt = null;

  /** @param line Element for the usual state. @param trouble Element for a lost connection. @param warning Element for certificates. */
  constructor(line, trouble, warning) {
    this.line = line;
    this.trouble = trouble;
    this.warning = warning;
  }

  /** Shows the broker status that the server reports. */
  status({ connected, broker, certificates }) {
    this.warning.hidden = !certificates;
    write(this.warning, certificates ?? "");
    write(this.line, connected ? `Connected to ${broker}` : `Not connected to ${broker}`);
    this.#show(connected ? null : `The broker ${broker} cannot be reached. Check that it runs. The dashboard tries again by itself.`);
  }

  /** Shows that the server itself is silent or has refused the page. */
  lost(reason) {
    write(this.line, "Not connected");
    this.#show(reason === "refused"
      ? "This browser has no access to the dashboard. Open the address that watch or view has printed."
      : "The dashboard does not answer. Check that it still runs. This tab tries again by itself.");
  }

  #show(problem) {
    this.#lostAt = problem === null ? null : this.#lostAt ?? new Date().toISOString();
    this.line.classList.toggle("lost", problem !== null);
    this.trouble.hidden = problem === null;
    write(this.trouble, problem === null ? "" : `No connection since ${clock(this.#lostAt)}. ${problem}`);
  }
}
