import { save } from "../base/address.js";
import { conditions } from "./states.js";

/** The filter of the list. It is stored in the URL, so that people can share it. */
export class Filter {
  condition = "all";
  words = "";
  open = "";

  /** Takes the filter from the address. */
  read(parts) {
    const condition = parts.get("show");
    this.condition = Object.hasOwn(conditions, condition ?? "") ? condition : "all";
    this.words = parts.get("find") ?? "";
    this.open = parts.get("open") ?? "";
  }

  /** Puts the filter into the address. */
  save() {
    save({ show: this.condition === "all" ? "" : this.condition, find: this.words.trim(), open: this.open });
  }

  /** Whether a device belongs to the list: it has the condition, and each word appears somewhere. */
  holds(row) {
    if (!conditions[this.condition].holds(row)) {
      return false;
    }

    const words = this.words.toLowerCase().split(/\s+/).filter(Boolean);
    if (words.length === 0) {
      return true;
    }

    const text = `${row.name} ${row.id} ${row.place ?? ""} ${row.class ?? ""} ${row.text ?? ""}`.toLowerCase();
    return words.every(word => text.includes(word));
  }
}
