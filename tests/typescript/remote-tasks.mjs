// The Node side of test_remote_tasks.py. Its argument is the topic of its own tasks.
import { inspect } from "node:util";
import { currentJob, Reject, Simpul } from "simpul";

const sp = new Simpul();
sp.tasks(process.argv[2]).worker({
  echo: (value) => value,
  show: (...args) => inspect(args, { breakLength: Infinity }),
  invoice: () => ({ due: new Date("2031-05-01T09:00:00Z"), total: 3, id: 2n ** 60n + 1n }),
  reject() {
    throw new Reject("it is damaged");
  },
  delegate: (topic, task, args, kwargs) => currentJob().child("python", sp.tasks(topic).call(task, args, { kwargs })),
});
await sp.runWorkers();
