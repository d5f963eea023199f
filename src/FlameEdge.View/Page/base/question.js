import { element } from "./dom.js";

/**
 * Asks before an action, in a dialog that covers the page. Returns true for yes. The focus starts on no.
 * @param isMeant Returns false for a press that must be ignored.
 */
export function askAbout({ label, verb = label, target, effect, reach, wayBack }, isMeant) {
  const no = element("button", { type: "button", autofocus: "" }, element("strong", {}, "No, leave it"));
  const yes = element("button", { type: "button", class: "sure" }, element("strong", {}, `Yes, ${verb.toLowerCase()}`));
  const dialog = element("dialog", { role: "alertdialog", "aria-labelledby": "asked-title", "aria-describedby": "asked-text" },
    element("h2", { id: "asked-title" }, `${verb} ${target}?`),
    element("p", { id: "asked-text" }, [effect, reach, wayBack ?? "This cannot be undone."].filter(Boolean).join(" ")),
    element("div", { class: "buttons" }, no, yes));
  return new Promise(resolve => {
    const open = new AbortController();
    no.addEventListener("click", () => isMeant() && dialog.close());
    yes.addEventListener("click", () => isMeant() && dialog.close("yes"));
    addEventListener("hashchange", () => dialog.close(), { signal: open.signal });
    dialog.addEventListener("close", () => {
      open.abort();
      dialog.remove();
      resolve(dialog.returnValue === "yes");
    });
    document.body.append(dialog);
    dialog.showModal();
  });
}
