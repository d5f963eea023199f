/** The positions of the rows in a long list. All rows have the same height, but one may be open. */
export class Layout {
  #index = new Map();

  /** Identities of all rows, from top to bottom. */
  order = [];

  /** Height of a closed row, in pixels. */
  height = 44;

  /** Identity of the open row; empty without one. */
  open = "";

  /** The additional height of the open row, in pixels. */
  extra = 0;

  /** Height of the whole list. */
  get total() {
    return this.order.length * this.height + (this.has(this.open) ? this.extra : 0);
  }

  arrange(order) {
    this.order = order;
    this.#index = new Map(order.map((id, index) => [id, index]));
  }

  has(id) {
    return this.#index.has(id);
  }

  /** Place of a row, from 0; -1 for one that is not in the list. */
  indexOf(id) {
    return this.#index.get(id) ?? -1;
  }

  topOf(index) {
    return index * this.height + (index > this.#openIndex ? this.extra : 0);
  }

  /** The row at a height in the list. It may be beyond the last one. */
  indexAt(y) {
    const open = this.#openIndex;
    const index = y < (open + 1) * this.height ? y / this.height : Math.max(open, (y - this.extra) / this.height);
    return Math.max(0, Math.floor(index));
  }

  get #openIndex() {
    return this.#index.get(this.open) ?? Infinity;
  }
}
