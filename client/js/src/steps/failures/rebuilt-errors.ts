/** The error that a replay throws in place of a stored one. No constructor of the program's classes is called. */

import { shared } from "../../common/shared";
import {
  className,
  type Copy,
  type ErrorCopy,
  isOfKnownClass,
  KNOWN_CLASSES,
  type ObjectCopy,
  prototypesOf,
} from "./error-copies";

/** Learns where the program may notice that an error is not the original. */
export interface Observer {
  /** It reads a property that is not kept. */
  onLostProperty(path: string): never;
  /** It may test for a class that the error does not have. */
  onClassInDoubt(): void;
  /** The error has stand-ins for the prototypes of these classes. */
  onStandIn(error: object, classes: string[]): void;
}

export function rebuiltError(copy: ErrorCopy, observer: Observer): unknown {
  const message = copy.base ? { message: { value: copy.text } } : undefined;
  return rebuilt(copy.primitive ?? { ...copy, properties: { ...message, ...copy.properties } }, observer, "error");
}

function rebuilt(copy: Copy, observer: Observer, path: string): unknown {
  if (!("classes" in copy)) return copy.value;
  if (copy.members) return new Set(copy.members.map((member) => rebuilt(member, observer, path)));
  const value = copy.base ? emptyError(copy, observer) : copy.classes.includes("Array") ? [] : {};
  if (copy.hasLostClass) observer.onClassInDoubt();
  for (const [name, property] of Object.entries(copy.properties ?? {})) {
    const enumerable = !(copy.base && ["name", "message", "cause", "errors"].includes(name));
    const field = rebuilt(property, observer, `${path}.${name}`);
    Object.defineProperty(value, name, { value: field, writable: true, configurable: true, enumerable });
  }
  for (const [key, brand] of Object.entries(copy.brands ?? {})) {
    // After an upgrade, the library may refuse the version in its brand.
    Object.defineProperty(value, Symbol.for(key), reportingClassTest(brand, observer));
  }
  const refuse = (holder: object, name: string) =>
    Object.defineProperty(holder, name, { get: () => observer.onLostProperty(`${path}.${name}`), configurable: true });
  for (const name of copy.lost ?? []) if (name !== "errors") refuse(value, name); // every error report reads `errors`
  const hasStandIn = copy.base !== undefined && !isOfKnownClass(copy);
  const heir = hasStandIn ? (Object.getPrototypeOf(value) as object) : value;
  for (const name of copy.lostInherited ?? []) if (!(name in value)) refuse(heir, name);
  return value;
}

function emptyError(copy: ObjectCopy, observer: Observer): object {
  const { base, classes, properties } = copy;
  const { prototype } = KNOWN_CLASSES[base!] ?? Error;
  const { value: message } = (properties?.message ?? {}) as { value?: string };
  const { value: name } = (properties?.name ?? {}) as { value?: string };
  const error = base === "DOMException" ? new DOMException(message, name) : new Error(message);
  if (isOfKnownClass(copy)) return Object.setPrototypeOf(error, prototype) as object;
  Object.setPrototypeOf(error, standInPrototype(classes, prototype, observer));
  observer.onStandIn(error, classes);
  return error;
}

/** Has a namesake for each class above the known one, because the AWS SDK compares the names along this chain. */
function standInPrototype(classes: string[], known: object, observer: Observer): object {
  const unknownCount = Math.max(classes.lastIndexOf(className(known)), 1);
  let prototype = known;
  for (const name of classes.slice(0, unknownCount).reverse()) {
    const namesake = Object.defineProperty(class {}, "name", { value: name });
    prototype = Object.create(prototype, { constructor: reportingClassTest(namesake, observer) }) as object;
  }
  return prototype;
}

/** A property that is read only to find out the error's class. */
function reportingClassTest(value: unknown, observer: Observer): PropertyDescriptor {
  const get = () => {
    observer.onClassInDoubt();
    return value;
  };
  return { get, configurable: true };
}

/** Makes `instanceof` work with these classes. Returns false if the program has frozen Error. */
export function registerStandIn(error: object, classes: string[]): boolean {
  classesOfRebuiltErrors().set(error, classes);
  return Object.hasOwn(Error, Symbol.hasInstance);
}

/**
 * JavaScript cannot find a class by its name. But every subclass of Error inherits this hook, and so passes itself to
 * it. It is installed when the first such error is replayed, and changes `instanceof` only for rebuilt errors.
 */
function classesOfRebuiltErrors(): WeakMap<object, string[]> {
  return shared("rebuiltErrors", () => {
    const classesOf = new WeakMap<object, string[]>();
    const previous = Error[Symbol.hasInstance];
    function hasInstance(this: ErrorConstructor, candidate: object): boolean {
      if (previous.call(this, candidate)) return true;
      const classes = classesOf.get(candidate);
      return classes !== undefined && matchClass(candidate, classes, this.prototype);
    }
    Reflect.defineProperty(Error, Symbol.hasInstance, { value: hasInstance, configurable: true });
    return classesOf;
  });
}

/** Compares the names of the class and its ancestors. An error that meets its own class gets that class's methods. */
function matchClass(error: object, classes: string[], prototype: object): boolean {
  const names = [prototype, ...prototypesOf(prototype)].map(className);
  const isMatch = classes.slice(-names.length).join() === names.join();
  if (isMatch && names.length === classes.length) Reflect.setPrototypeOf(error, prototype);
  return isMatch;
}
