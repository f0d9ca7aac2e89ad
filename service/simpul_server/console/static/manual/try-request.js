// Lets the reader edit an endpoint's example and send it to this node. The examples come from the OpenAPI document.

import { get, needsKey, parse, send, stringify } from "../api.js";
import { BASE } from "../base-url.js";
import { element } from "./dom.js";
import { rememberValues, withLatestValues } from "./example-values.js";
import { cached } from "./pages.js";

export const API_PAGE = "reference/api.md";
const STREAMS = new Set(["/events"]);
const READS_BY_POST =
  /^\/(cache\/(get|mget|wait)|queue\/(dead-groups|export|find|find-batch|left|key-limits|peek|read-stream|search))$/;
/** With one of these fields, a read takes a lease or registers a wait. */
const WRITING_FIELDS = ["fill_ms", "waiter_id"];
/** The names that the examples of the operations use. */
const EXAMPLE_NAMES = { resource: "r1", topic: "t", key: "k", code: "lock_held" };
const PLAIN_INPUT = { autocomplete: "off", autocapitalize: "off", spellcheck: false };
const ROWS_MAX = 16;

const loadDocument = cached(() => get("/openapi.json"));
const refreshByPath = new Map();

/** Adds a closed panel below each heading that names endpoints, such as "GET /health, /livez". */
export function addRequestPanels(content) {
  for (const heading of content.querySelectorAll("h3")) {
    const [method, ...paths] = heading.textContent.split(/,? /);
    if (method !== "GET" && method !== "POST") continue;
    heading.after(...paths.filter((path) => !STREAMS.has(path)).map((path) => requestPanel(method, path)));
  }
}

function requestPanel(method, path) {
  const form = element("div", {});
  const panel = element("details", { class: "try" }, element("summary", {}, `Try ${method} ${path}`), form);
  const build = cached(async () => {
    form.replaceChildren("Loading…");
    const operation = (await loadDocument()).paths[path][method.toLowerCase()];
    const editor = method === "POST" ? bodyEditor(path, operation) : parameterEditor(path, operation);
    form.replaceChildren(...editor.fields, ...sendControls(editor));
  });
  panel.addEventListener("toggle", () => {
    if (!panel.open) return;
    build().catch((error) => form.replaceChildren(`Could not load /openapi.json. Reopen to retry: ${error.message}`));
  });
  return panel;
}

function bodyEditor(path, operation) {
  const example = operation.requestBody.content["application/json"].examples[1].value;
  const input = element("textarea", PLAIN_INPUT);
  const refresh = () => {
    // A browser shows the default value only until the reader edits the text.
    input.defaultValue = stringify(withLatestValues(path, example), 2);
    input.rows = Math.min(input.defaultValue.split("\n").length + 1, ROWS_MAX);
  };
  refresh();
  refreshByPath.set(path, refresh);
  return {
    fields: [element("label", {}, "Request body", input)],
    request: () => ({ method: "POST", path, body: input.value }),
  };
}

function parameterEditor(path, { parameters = [] }) {
  const inUrl = parameters.filter((parameter) => parameter.in !== "header");
  const inputs = inUrl.map(({ name, description, schema }) => {
    const value = EXAMPLE_NAMES[name] ?? "";
    return element("input", { ...PLAIN_INPUT, name, value, title: description, placeholder: schema.default ?? "" });
  });
  const request = () => {
    const query = new URLSearchParams();
    let target = path;
    for (const { name, value } of inputs) {
      if (path.endsWith(`{${name}}`)) target = path.replace(`{${name}}`, encodeURIComponent(value));
      else if (value) query.set(name, value);
    }
    return { method: "GET", path: String(query) ? `${target}?${query}` : target };
  };
  return { fields: inputs.map((input) => element("label", {}, input.name, input)), request };
}

function isRead({ method, path, body }) {
  if (method === "GET") return true;
  try {
    const fields = JSON.parse(body);
    return READS_BY_POST.test(path) && !WRITING_FIELDS.some((name) => name in fields);
  } catch {
    return false; // a node accepts some bodies that the browser cannot parse
  }
}

function isConfirmed({ method, path, body }) {
  return confirm(`Send ${method} ${path} to ${location.host}? It can change this cluster's data.\n\n${body}`);
}

/** Makes Enter click on release, as Space does. The browser's dialog opens on OK, where a held key would repeat. */
function clickOnEnterRelease(button) {
  let isPressed = false;
  button.addEventListener("keydown", (event) => {
    if (event.key !== "Enter") return;
    event.preventDefault();
    if (!event.repeat) isPressed = true;
  });
  button.addEventListener("keyup", (event) => {
    if (event.key !== "Enter" || !isPressed) return;
    isPressed = false;
    button.click();
  });
}

/** Indents JSON, and leaves any other text as it is. */
function formatted(text) {
  try {
    return stringify(parse(text), 2);
  } catch {
    return text;
  }
}

function sendControls(editor) {
  const sendButton = element("button", {}, "Send");
  const stopButton = element("button", { hidden: "" }, "Stop waiting");
  const status = element("span", { role: "status" });
  const output = element("pre", { tabindex: 0, "aria-label": "Response" });
  let pending = null;
  const setPending = (controller) => {
    pending = controller;
    sendButton.setAttribute("aria-disabled", Boolean(pending));
    stopButton.hidden = !pending;
  };
  stopButton.addEventListener("click", () => pending.abort());
  clickOnEnterRelease(sendButton);
  sendButton.addEventListener("click", async () => {
    const request = editor.request();
    if (pending || !(isRead(request) || isConfirmed(request))) return;
    setPending(new AbortController());
    status.textContent = "Waiting for the response…";
    output.textContent = "";
    try {
      const response = await send(request.path, { method: request.method, body: request.body }, pending.signal);
      const text = await response.text();
      output.textContent = formatted(text);
      if (response.ok) rememberValues(request, text);
      for (const refresh of refreshByPath.values()) refresh();
      status.textContent = `${response.status} ${response.statusText}`.trim();
      if (response.status === 401) status.append(". ", element("a", { href: BASE }, "Enter an API key in the console"));
    } catch (error) {
      const noResponse = isRead(request) ? "No response." : "No response. The request may have taken effect.";
      status.textContent = needsKey(error) ? `${error.title}. ${error.detail}` : noResponse;
    } finally {
      setPending(null);
    }
  });
  return [element("p", {}, sendButton, stopButton, status), output];
}
