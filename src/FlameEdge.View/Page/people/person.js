import { element, write } from "../base/dom.js";
import { logOut } from "../base/requests.js";

/** Shows who has logged in. The class `viewer` hides the controls that act; the server refuses them in any case. */
export class Person {
  #canLogIn = false;
  #name = element("bdi");
  #out = element("button", { type: "button" }, "Log out");
  #in = element("a", { href: "login" }, "Log in");
  #problem = element("span", { role: "alert" });

  /** @param line The element in the page's head. */
  constructor(line) {
    this.line = line;
    line.append(this.#name, this.#out, this.#in, this.#problem);
    this.#in.addEventListener("click", () => this.#in.hash = location.hash);
    this.#out.addEventListener("click", () => this.#logOut());
  }

  /** Takes the status that the server reports. */
  show({ name, mayAct, canLogIn }) {
    this.#canLogIn = canLogIn;
    document.body.classList.toggle("viewer", mayAct === false);
    this.line.hidden = !canLogIn;
    this.#name.hidden = this.#out.hidden = !name;
    this.#in.hidden = Boolean(name);
    write(this.#name, name ?? "");
  }

  /** Call it when the server has refused the page. The server then sends the login form for this address. */
  askToLogIn() {
    if (this.#canLogIn) {
      location.reload();
    }
  }

  async #logOut() {
    const problem = await logOut();
    if (problem === null) {
      location.reload();
    } else {
      write(this.#problem, `You are still logged in. ${problem}`);
    }
  }
}
