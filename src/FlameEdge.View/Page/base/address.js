// The page keeps its state after the # of the URL, so that people can share a link to what they see.

/** Reads the parameters from the URL. */
export const read = () => new URLSearchParams(location.hash.slice(1));

/** Builds a link within this page. Parts without a value are left out. */
export function linkTo(parts) {
  const text = new URLSearchParams(Object.entries(parts).filter(([, value]) => value !== null && value !== undefined && value !== "")).toString().replaceAll("%2F", "/");
  return text ? `#${text}` : "#";
}

/** Writes the page's state to the URL, without a new entry in the browser's history. */
export function save(parts) {
  const link = linkTo(parts);
  history.replaceState(null, "", link === "#" ? location.pathname : link);
}
