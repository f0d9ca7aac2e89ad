/** A TypeScript worker. See worker.py for its twin. */

import * as client from "../../../client/js/dist/index.js";
import { interpret } from "./interpreter.mjs";

const CONCURRENCY = 4;

const [url, topic] = process.argv.slice(2);
const sp = new client.Simpul({ urls: url });
const program = (folder, body) => interpret(body, { client, sp, folder });
sp.tasks(topic).worker({ program }, { concurrency: CONCURRENCY });
await sp.runWorkers();
