// Publishes each line of its input, and prints the outcome. Arguments: the client's folder, the nodes, the timeout.
const { createInterface } = require("node:readline");

const [client, urls, timeoutS] = process.argv.slice(2);
const { Simpul, SimpulError } = require(client);
const topic = new Simpul({ urls: urls.split(","), timeoutMs: timeoutS * 1000 }).topic("numbers");

createInterface({ input: process.stdin }).on("line", async (name) => {
  try {
    await topic.publish(name);
    console.log("ok");
  } catch (error) {
    if (!(error instanceof SimpulError)) throw error;
    console.log(error.retry);
  }
});
