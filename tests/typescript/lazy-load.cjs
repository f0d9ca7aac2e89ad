// A lazy route loads the package inside Ada's request, and starts a worker. Prints whom a job runs as.
const { AsyncLocalStorage } = require("node:async_hooks");
const { randomUUID } = require("node:crypto");

const visitor = new AsyncLocalStorage();
visitor.run("ada", () => {
  const sp = new (require("simpul").Simpul)({ timeoutMs: 60_000 });
  const topic = sp.topic(randomUUID());
  topic.worker(() => console.log(visitor.getStore() ?? "nobody")).on("completed", () => sp.close());
  console.log(visitor.getStore());
  visitor.run("bob", () => topic.publish(1));
});
