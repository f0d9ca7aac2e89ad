/** What a client takes from its arguments or its environment: addresses, the key, and a certificate authority. */

import { existsSync, readFileSync, statSync } from "node:fs";
import { homedir } from "node:os";
import { dirname, join } from "node:path";

import { errorSummary } from "../common/error-text";
import { runtime } from "../common/runtime";

const PORT = 8001;
const REDIS_SCHEME = /^((redis|valkey)[\w+-]*|sentinel|unix):\/\//i;

/** One address, several with commas, or a list. */
export type Urls = string | URL | readonly (string | URL)[];

export interface Addresses {
  /** Without user and password, so they may be shown. */
  urls: string[];
  /** The Authorization header for each address that was given with a password. */
  logins: Map<string, string>;
  /** What to do if none of them responds. */
  advice: string;
}

/** Secrets, and whom to trust with them. */
export interface Credentials {
  key: string | undefined;
  logins: Addresses["logins"];
  ca: string | undefined;
}

/** The given addresses, else those in SIMPUL_URL, else the cluster that runs in this folder or above, else port 8001. */
export function findAddresses(given: Urls | undefined): Addresses {
  if (given !== undefined) return parse(given, "urls", "Check that the nodes are running at these addresses.");
  const set = process.env.SIMPUL_URL;
  if (set) return parse(set, "SIMPUL_URL", "Check that the nodes are running at the addresses in SIMPUL_URL.");
  for (let folder = process.cwd(), below = ""; folder !== below; below = folder, folder = dirname(folder)) {
    const file = join(folder, ".simpul", "node-url");
    // Others may write into a folder above, as into /tmp, and would get this program's key.
    if (existsSync(file) && (!process.getuid || statSync(file).uid === process.getuid())) {
      return parse(
        read(file, "urls"),
        file,
        `\`simpul up\` in ${folder} recorded this address: check that it is still running.`,
      );
    }
  }
  return parse("localhost", "urls", "Start a cluster here with `simpul up`, or set SIMPUL_URL.");
}

function parse(given: Urls, setting: string, advice: string): Addresses {
  const typed = (Array.isArray(given) ? given.map(String) : String(given).split(/[,\s]+/)).map(unquote).filter(Boolean);
  if (typed.length === 0) throw new TypeError(`${setting}: specify at least one node, such as http://n1:8001`);
  const urls = new Set<string>();
  const logins = new Map<string, string>();
  for (const [index, text] of typed.entries()) {
    const url = urlOf(text);
    if (!url) {
      // A comma in a password splits it, so any part may be a secret.
      const shown = typed.some((part) => part.includes("@")) ? `address ${index + 1}` : text;
      if (REDIS_SCHEME.test(text)) {
        throw new TypeError(
          `${setting}: ${shown} is an address of Redis. Give the addresses of Simpul's nodes instead, such as ` +
            "http://n1:8001. Only the nodes connect to Redis",
        );
      }
      throw new TypeError(`${setting}: ${shown} is not the address of a node, such as http://n1:8001`);
    }
    const address = url.origin + url.pathname.replace(/\/+$/, "");
    urls.add(address);
    if (url.username || url.password) {
      const login = Buffer.from(unescape(`${url.username}:${url.password}`), "latin1");
      logins.set(address, `Basic ${login.toString("base64")}`);
    }
  }
  return { urls: [...urls], logins, advice };
}

/** Without a scheme it is http, and then the port may be left out, too. */
function urlOf(text: string): URL | undefined {
  const hasScheme = text.includes("://");
  const whole = hasScheme ? text : `http://${text}`;
  if (/^\d+$/.test(text) || !URL.canParse(whole)) return undefined;
  const url = new URL(whole);
  if (!/^https?:$/.test(url.protocol) || url.search || url.hash || url.pathname.includes("@")) return undefined;
  if (!hasScheme && !/:\d+(\/|$)/.test(text)) url.port = String(PORT);
  return url;
}

/** The given key, else the one in SIMPUL_KEY, else the one in the file that SIMPUL_KEY_FILE names. */
export function findKey(given: string | undefined): string | undefined {
  const { SIMPUL_KEY, SIMPUL_KEY_FILE } = process.env;
  const key = unquote(given || SIMPUL_KEY || (SIMPUL_KEY_FILE ? read(SIMPUL_KEY_FILE, "SIMPUL_KEY_FILE") : ""));
  if (key && !/^simpul_[!-~]*$/.test(key)) {
    // The message never contains the key itself, because it may be logged.
    throw new TypeError("A key is simpul_ followed by printable characters. Check the value of SIMPUL_KEY or `key`.");
  }
  return key || undefined;
}

/** The given certificates or file, else the file in SSL_CERT_FILE. Undefined means the authorities that Node trusts. */
export function findCertificateAuthority(given: string | Buffer | undefined): string | undefined {
  if (!runtime.opensSockets) return undefined;
  const value = given?.toString() || process.env.SSL_CERT_FILE;
  if (!value || value.includes("-----BEGIN")) return value || undefined;
  const setting = given ? "ca" : "SSL_CERT_FILE";
  const certificates = read(value, setting);
  if (!/-----BEGIN.*\r?\n/.test(certificates)) {
    throw new TypeError(`${setting}: ${value} contains no certificate in PEM form, with LF or CRLF as line ends`);
  }
  return certificates;
}

function read(path: string, setting: string): string {
  let text: string;
  try {
    text = readFileSync(unquote(path).replace(/^~(?=\/)/, homedir()), "utf8");
  } catch (error) {
    throw new TypeError(`${setting}: ${path} cannot be read: ${errorSummary(error)}`, { cause: error });
  }
  if (text.includes("\0")) throw new TypeError(`${setting}: ${path} is UTF-16 or binary. Save it as text in UTF-8`);
  return text;
}

/** Files end with a line break, and quotes stay in a variable that comes from `docker run --env-file`. */
function unquote(text: string): string {
  return text.trim().replace(/^["']|["']$/g, "");
}
