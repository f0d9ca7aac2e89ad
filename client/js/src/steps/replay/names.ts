/** The names of a job's calls. */

export const NAME_BYTES_MAX = 512;

/** A node would refuse the name of a step only after the step has run. */
export function checkName(name: string, of: "step" | "signal" | "cleanup"): void {
  if (typeof name !== "string" || !/^\P{Cc}+$/u.test(name) || Buffer.byteLength(name) > NAME_BYTES_MAX) {
    throw new TypeError(`The name of a ${of} is a string of 1 to ${NAME_BYTES_MAX} bytes without control characters.`);
  }
}
