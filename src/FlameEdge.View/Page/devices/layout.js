/** The positions of the rows in a long list. A row with a long name or with open details is higher than the others. */
export class Layout {
  #index = new Map();
  #heights = new Map();
  #tops = null;

  /** Identities of all rows, from top to bottom. */
  order = [];

  /** The height of a row that has not been measured, in pixels. */
  usual = 48;

  /** Height of the whole list. */
  get total() {
    return this.topOf(this.order.length);
  }

  arrange(order) {
    this.order = order;
    this.#index = new Map(order.map((id, index) => [id, index]));
    this.#heights = new Map([...this.#heights].filter(([id]) => this.has(id)));
    this.#tops = null;
  }

  /** Takes the heights of rows, as pairs of identity and pixels. Returns true if one has changed. */
  measure(heights) {
    const changed = heights.filter(([id, height]) => height > 0 && height !== this.#heights.get(id));
    if (this.#heights.size === 0 && changed.length > 0) {
      this.usual = Math.min(...changed.map(([, height]) => height));
    }

    for (const [id, height] of changed) {
      this.#heights.set(id, height);
      this.#tops = null;
    }

    return changed.length > 0;
  }

  /** Forgets the height of a row. */
  forget(id) {
    this.#heights.delete(id);
    this.#tops = null;
  }

  has(id) {
    return this.#index.has(id);
  }

  /** Place of a row, from 0; -1 for one that is not in the list. */
  indexOf(id) {
    return this.#index.get(id) ?? -1;
  }

  topOf(index) {
    return this.#allTops[index] ?? 0;
  }

  /** The row at a height in the list. It may be the one after the last. */
  indexAt(y) {
    return Math.max(0, this.#allTops.findLastIndex(top => top <= y));
  }

  get #allTops() {
    if (this.#tops === null) {
      this.#tops = [0];
      this.order.forEach((id, index) => this.#tops.push(this.#tops[index] + (this.#heights.get(id) ?? this.usual)));
    }

    return this.#tops;
  }
}
