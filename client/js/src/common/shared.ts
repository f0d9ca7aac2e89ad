/** A value that exists once in the process, even if the program loads several copies of this package. */
export function shared<Value>(name: string, create: () => Value): Value {
  return ((globalThis as Record<symbol, unknown>)[Symbol.for(`simpul.${name}`)] ??= create()) as Value;
}
