/** Keeps internal fields out of `JSON.stringify` and `console.log`. Unlike `#fields`, they also work through a Proxy. */
export function hide(object: object, ...fields: string[]): void {
  for (const field of fields) Object.defineProperty(object, field, { enumerable: false });
}
