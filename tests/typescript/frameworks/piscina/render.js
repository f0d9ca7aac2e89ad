// The report "endless" blocks its thread for ever, without using the CPU.
const { writeSync } = require("node:fs");

module.exports = (report) => {
  writeSync(1, `rendering ${report}\n`);
  if (report === "endless") Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0);
  return `${report}.pdf`;
};
