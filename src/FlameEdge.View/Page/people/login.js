// The login form. It imports nothing, because the page's other scripts need access.

const longestWait = 20_000;
const part = id => document.getElementById(id);

document.forms[0].addEventListener("submit", async event => {
  event.preventDefault();
  part("problem").textContent = "";
  const problem = await logIn(part("name").value, part("password").value);
  if (problem === null) {
    // The part after # stays, so a link from a notification ends at its card.
    history.replaceState(null, "", `./${location.hash}`);
    location.reload();
  } else {
    part("problem").textContent = problem;
    part("password").select();
  }
});

part("shared").addEventListener("click", () => part("shared").hash = location.hash);
const offer = await fetch("api/login").then(reply => reply.json()).catch(() => null);
part("shared").hidden = !offer?.hasPassword;

// Returns an error text, or null on success.
async function logIn(name, password) {
  try {
    const reply = await fetch("api/login", {
      method: "POST",
      headers: { "Content-Type": "application/json", "X-FlameEdge": "1" },
      body: JSON.stringify({ name, password }),
      signal: AbortSignal.timeout(longestWait),
    });
    return reply.ok ? null : (await reply.json()).error;
  } catch {
    return "The dashboard does not answer. Check that it still runs, then try again.";
  }
}
