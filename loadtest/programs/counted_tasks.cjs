// counted_tasks.py for the TypeScript client, whose folder is the argument.
// It loads the unbundled build, because the bundle would not use the class that is patched here.
const { Simpul } = require(`${process.argv[2]}/dist/index.js`);
const { prototype } = require(`${process.argv[2]}/dist/worker/task-reports.js`).TaskReports;

let isCounting = true;
process.on("SIGWINCH", () => (isCounting = false)).on("SIGURG", () => (isCounting = true));
for (const name of ["addRun", "addOutcome"]) {
  const add = prototype[name];
  prototype[name] = function (task, value) {
    if (isCounting) add.call(this, task, value);
  };
}
new Simpul().tasks("node").worker({ empty: (number) => number }, { concurrency: 32 });
