// An agent may have a slow connection. The server's own timeout is shorter than this one.
const longestWait = 20_000;

/** Answers a device's question or its alarm. Returns an error text, or null on success. */
export const answer = (id, text, { question, alarm, add, before }) =>
  send("api/answer", { id, answer: text, question: question?.id ?? null, alarm: alarm?.id ?? null, add, before });

/** Labels a period of a device. Returns an error text, or null on success. */
export const label = (id, from, to, text, { add, before }) => send("api/label", { id, from, to, label: text, add, before });

/** Sends a command to a device's monitor. Returns an error text, or null on success. */
export const command = (id, text) => send("api/command", { id, command: text });

/** Reads from the server. Returns its `answer` or a `problem` text. Both are null if `signal` aborts the request. */
export const ask = (path, signal) => request(path, { signal: AbortSignal.any([signal, AbortSignal.timeout(longestWait)]) }, signal, reply => reply.json());

/** Gives a command about a job to its controller; "withdraw" needs `versions`. Returns an error text, or null on success. */
export const controlJob = (name, text, versions) => send("api/job/control", { name, command: text, versions });

/** Submits a job file. Returns the job's name as `answer.name`, or a `problem` text. */
export const submitJob = (file, text) => post("api/job/submit", { file, text }, reply => reply.json());

/** Submits the job of a dataset. Returns the job's name as `answer.name`, or a `problem` text. */
export const learnTogether = (dataset, isShared) => post("api/job/learn", { dataset, isShared }, reply => reply.json());

/** Lists the gateway's fields, after a change if one is given. Returns the list as `answer`, or a `problem` text. */
export const fields = (change = {}) => post("api/fields", change, reply => reply.json());

/** Fetches a job's model in the format "onnx" or "c". Returns its file as `answer`, or a `problem` text. */
export const fetchModel = (name, format) =>
  request(`api/job/model?name=${encodeURIComponent(name)}&format=${format}`, {}, null, reply => reply.blob());

/** Ends the login in this browser. Returns an error text, or null on success. */
export const logOut = () => send("api/logout", {});

const send = async (path, body) => (await post(path, body)).problem;

const post = (path, body, read) => request(path, {
  method: "POST",
  headers: { "Content-Type": "application/json", "X-FlameEdge": "1" },
  body: JSON.stringify(body),
  signal: AbortSignal.timeout(longestWait),
}, null, read);

async function request(path, options, ended = null, read = () => null) {
  try {
    const reply = await fetch(path, options);
    return reply.ok ? { answer: await read(reply), problem: null } : { answer: null, problem: await problemOf(reply) };
  } catch {
    return { answer: null, problem: ended?.aborted ? null : "The dashboard does not answer. Check that it still runs, then try again." };
  }
}

async function problemOf(reply) {
  if (reply.status === 401) {
    return "This browser has lost its access. Reload the page, or open the address that watch or view has printed.";
  }

  const problem = await reply.json().catch(() => null);
  return sentence(problem?.error) || `The dashboard refused this with status ${reply.status}. Its log may say why.`;
}

// Server messages may start in lower case, because elsewhere they follow a colon.
const sentence = text => text ? text[0].toUpperCase() + text.slice(1) : "";
