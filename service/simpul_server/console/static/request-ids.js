// Request ids for the console's actions, so that an action which is repeated after a lost response takes effect once.

import { post, stringify } from "./api.js";

// Each of these requests adds a message. So its id outlasts its dialog, and a reload of the page.
const ADDING_PATHS = ["/queue/publish", "/queue/run-schedule"];
// By default, a node keeps the outcome of a request for this long.
const OUTCOME_KEPT_MS = 600_000;

// crypto.randomUUID and crypto.subtle exist only on HTTPS and localhost.
const newId = () => `console-${crypto.getRandomValues(new Uint32Array(4)).join("-")}`;

const isRefusedByNode = ({ code, retry }) => Boolean(code) && retry !== "same-id";

/** FNV-1a. A payload may be too large for the browser's storage. */
function checksumOf(text) {
  let checksum = 0x811c9dc5;
  for (const character of text) checksum = Math.imul(checksum ^ character.codePointAt(0), 0x01000193);
  return checksum >>> 0;
}

/** The ids of adding requests whose outcome is unknown, in the storage of the tab. It has the methods of a Map. */
const idsOfTab = {
  nameOf: (request) => `simpul-request-${checksumOf(request)}`,
  get(request) {
    const { id, sentMs } = JSON.parse(sessionStorage.getItem(this.nameOf(request))) ?? {};
    return Date.now() - sentMs < OUTCOME_KEPT_MS ? id : undefined;
  },
  set(request, id) {
    sessionStorage.setItem(this.nameOf(request), JSON.stringify({ id, sentMs: Date.now() }));
  },
  delete(request) {
    sessionStorage.removeItem(this.nameOf(request));
  },
};

/** The requests of one dialog. An action may need several, and the user may confirm it again after one has failed. */
export class DialogRequests {
  #succeeded = [];
  #ids = new Map();

  /** Whether a request of this dialog may have taken effect without a response. Adding requests are not counted. */
  get hasUnknownOutcome() {
    return this.#ids.size > 0;
  }

  /** The `post` for one attempt. It replays the responses of earlier attempts, so the action continues at the request that failed. */
  beginAttempt() {
    let position = 0;
    return async (path, body) => {
      const request = `${path} ${stringify(body)}`;
      if (this.#succeeded[position]?.request !== request) {
        const response = await this.#send(request, path, body);
        this.#succeeded.splice(position, Infinity, { request, response });
      }
      return this.#succeeded[position++].response;
    };
  }

  async #send(request, path, body) {
    const ids = ADDING_PATHS.includes(path) ? idsOfTab : this.#ids;
    const earlierId = ids.get(request);
    const id = earlierId ?? newId();
    ids.set(request, id);
    try {
      const response = await post(path, { ...body, request_id: id });
      ids.delete(request);
      return response;
    } catch (error) {
      // A node may store its refusal under the id, and would repeat it after the cause is gone.
      if (!earlierId && isRefusedByNode(error)) ids.delete(request);
      throw error;
    }
  }
}
