/** Interprets a program with the public names of the TypeScript client. interpreter.py explains the arguments. */

import { once } from "node:events";

export const HOUR_MS = 3_600_000;
const BLOCK_MS = 200;

export async function interpret(body, { job, Retry, callChild, withLock, effects, report, loseDelivery, signalSelf }) {
  async function sequence(operations) {
    for (const operation of operations) await interpreter[operation.op](operation);
  }

  const interpreter = {
    async step({ name, loses_delivery }) {
      await job.step(name, () => {
        effects.push(name);
        return loses_delivery ? loseDelivery(job, name) : null;
      });
      report(name);
    },
    async retry({ name, hours }) {
      await job.retrying({ attempts: 2 }).step(name, () => {
        if (!effects.includes(`${name} failed`)) {
          effects.push(`${name} failed`);
          throw new Retry("first attempt", { delayMs: hours * HOUR_MS });
        }
        effects.push(name);
      });
      report(name);
    },
    async send({ name, numbered, in_step }) {
      const send = () => signalSelf(name, numbered);
      await (in_step ? job.step(`send ${name}`, send) : send());
    },
    async block({ name }) {
      const blocking = async () => Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, BLOCK_MS);
      await job.retrying({ attempts: 1, timeoutMs: 1 }).step(name, blocking);
      report(name);
    },
    async hang({ name, under_lock }) {
      const untilAborted = ({ signal }) => signal.aborted || once(signal, "abort");
      const hanging = () => (under_lock ? withLock(name, untilAborted) : new Promise(() => {}));
      const steps = job.retrying({ attempts: 2, backoffMs: 0, timeoutMs: under_lock ? 50 : 1 });
      const failure = await steps.step(name, hanging).catch((error) => error);
      if (!failure.errorType) throw failure;
      report(name);
      await this.step({ name: `${name} got ${failure.errorType}` });
    },
    async receive({ name, hours }) {
      for (const call of [`${name} first`, `${name} second`]) {
        let outcome = "nothing";
        try {
          outcome = await job.receive(name, { timeoutMs: hours ? hours * HOUR_MS : undefined });
        } catch (error) {
          if (error.code !== "signal_timeout") throw error;
        }
        report(call);
        await this.step({ name: `${call} got ${outcome}` });
      }
    },
    async lock({ name, body, is_shared }) {
      await withLock(name, () => sequence(body), is_shared);
    },
    async sleep({ name, hours }) {
      await job.sleep(name, hours * HOUR_MS);
      report(name);
      await this.step({ name: `after ${name}` });
    },
    async child({ name, hours }) {
      await job.child(name, callChild(hours));
      report(name);
      await this.step({ name: `after ${name}` });
    },
    async wait({ name, hours, signals }) {
      const timeoutMs = hours ? hours * HOUR_MS : undefined;
      let outcome = "nothing";
      try {
        if (signals) outcome = (await job.waitForAny(signals, { timeoutMs, name })).data;
        else outcome = await job.waitFor(name, { timeoutMs });
      } catch (error) {
        if (error.code !== "signal_timeout") throw error;
      }
      report(name);
      await this.step({ name: `${name} got ${outcome}` });
    },
    async gather({ branches }) {
      await Promise.all(branches.map(sequence));
    },
    async race({ name, branches }) {
      const winner = await Promise.race(branches.map((branch, position) => sequence(branch).then(() => position)));
      await this.step({ name: `${name} won by ${winner}` });
    },
  };
  await sequence(body);
}
