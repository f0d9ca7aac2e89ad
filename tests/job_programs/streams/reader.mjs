/** Prints the stream of each job as a line of JSON. Arguments: the nodes, the topic, and the ids of the jobs. */

import { Simpul } from "../../../client/js/dist/index.js";

const [urls, topic, ...ids] = process.argv.slice(2);
const sp = new Simpul({ urls: urls.split(","), timeoutMs: 60_000 });
for (const id of ids) {
  const items = [];
  for await (const { kind, step, value } of sp.job(topic, id).stream()) items.push([kind, step, value]);
  console.log(JSON.stringify(items));
}
await sp.close();
