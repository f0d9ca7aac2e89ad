/** One HTTP/1.1 connection to a node. It carries one request at a time, and does not keep the process alive. */

import net from "node:net";
import tls from "node:tls";

import { HTTPParser } from "http-parser-js";

import { trusting } from "./certificate-authority";
import type { RequestHeaders } from "./headers";

/** All sockets read into this buffer. What must outlast a read is copied. */
const readBuffer = Buffer.allocUnsafe(64 * 1024);

/** Where and how to connect. It holds credentials, so keep it in `#private` fields only. */
export interface Endpoint {
  url: URL;
  /** The path under which a proxy serves the node, or "". */
  basePath: string;
  authorization: string | undefined;
  ca: string | undefined;
  lookup?: net.LookupFunction;
}

export interface Response {
  status: number;
  retryAfter: string | undefined;
  text: string;
}

export interface ResponseListener {
  /** The connection is established, and the request was passed to the operating system. */
  onSent(): void;
  onData(): void;
  onResponse(response: Response): void;
  onError(error: NodeJS.ErrnoException): void;
}

export interface Connection {
  /** Whether it can carry another request. */
  readonly isOpen: boolean;
  /** The IP address that has accepted it, or until then the first one that is tried. */
  readonly address: string | undefined;
  /** Sends a POST, or a GET if the body is empty. */
  send(path: string, headers: RequestHeaders, body: string, listener: ResponseListener): void;
  /** Lets the process exit during the current request, and during a TLS handshake before it. */
  unref?(): void;
  /** The listener is not called afterwards. */
  destroy(): void;
}

/** Without `autoSelectFamily`, a socket tries only one address. So one that cannot be reached must be known, too. */
export function trackAddress(socket: net.Socket, connection: { address: string | undefined }): void {
  socket.once("lookup", (_error, address: string | undefined) => (connection.address = address));
  socket.once("connect", () => (connection.address = socket.remoteAddress));
}

/** Writes requests directly to a socket, which takes less than half the CPU time of `node:http`. */
export class SocketConnection implements Connection {
  isOpen = true;
  address: string | undefined;
  readonly #socket: net.Socket;
  readonly #basePath: string;
  readonly #commonHeaders: string;
  #isConnected = false;
  #unsent = "";
  #listener: ResponseListener | undefined;
  readonly #parser = new HTTPParser("RESPONSE");
  #head: { statusCode: number; headers: string[]; shouldKeepAlive: boolean } | undefined;
  /** The body so far. The chunks of the current read are still views of the shared buffer. */
  readonly #chunks: Buffer[] = [];

  constructor({ url, basePath, authorization, ca, lookup }: Endpoint) {
    this.#basePath = basePath;
    this.#commonHeaders = `host: ${url.host}\r\nconnection: keep-alive\r\ncontent-type: application/json\r\n`;
    if (authorization) this.#commonHeaders += `authorization: ${authorization}\r\n`;
    const isSecure = url.protocol === "https:";
    const host = url.hostname.replace(/^\[|\]$/g, "");
    // Bun 1.3 passes a buffer of its own, and leaves ours unchanged.
    const onread = { buffer: readBuffer, callback: (bytes: number, data: Buffer) => this.#onRead(data, bytes) };
    const options = { host, port: Number(url.port || (isSecure ? 443 : 80)), onread, lookup };
    const servername = net.isIP(host) ? undefined : host;
    this.#socket = isSecure ? tls.connect({ ...options, ...trusting(ca), servername }) : net.connect(options);
    this.#socket.setNoDelay().setKeepAlive(true, 1_000);
    trackAddress(this.#socket, this);
    this.#socket.once(isSecure ? "secureConnect" : "connect", () => {
      this.#socket.unref(); // only now, because a host with several addresses gets a new handle for each
      this.#isConnected = true;
      this.#flush();
    });
    this.#socket.on("error", (error) => this.#fail(error));
    this.#socket.on("end", () => this.#onEnd()).on("close", () => this.#onEnd());
    this.#parser[HTTPParser.kOnHeadersComplete] = (head) => void (this.#head = head);
    this.#parser[HTTPParser.kOnBody] = (chunk) => void this.#chunks.push(chunk);
    this.#parser[HTTPParser.kOnMessageComplete] = () => this.#onMessageComplete();
  }

  send(path: string, headers: RequestHeaders, body: string, listener: ResponseListener): void {
    this.#listener = listener;
    this.#parser.initialize("RESPONSE");
    let head = `${this.#basePath}${path} HTTP/1.1\r\n${this.#commonHeaders}`;
    for (const name in headers) head += `${name}: ${headers[name]}\r\n`;
    this.#unsent = body ? `POST ${head}content-length: ${Buffer.byteLength(body)}\r\n\r\n${body}` : `GET ${head}\r\n`;
    if (this.#isConnected) this.#flush();
  }

  unref(): void {
    this.#socket.unref();
  }

  destroy(): void {
    this.isOpen = false;
    this.#listener = undefined;
    this.#socket.destroy();
  }

  #flush(): void {
    this.#socket.write(this.#unsent);
    this.#unsent = "";
    this.#listener?.onSent();
  }

  #onMessageComplete(): void {
    const { statusCode: status, headers, shouldKeepAlive } = this.#head!;
    const chunks = this.#chunks.splice(0);
    const listener = this.#listener;
    if (status < 200) return;
    this.#listener = undefined;
    // A proxy may refuse a large request before it has read all of it.
    if (!listener || !shouldKeepAlive || this.#socket.writableLength > 0) this.destroy();
    const at = status < 300 ? -1 : headers.findIndex((name, index) => index % 2 === 0 && /^retry-after$/i.test(name));
    const text = (chunks.length === 1 ? chunks[0]! : Buffer.concat(chunks)).toString();
    listener?.onResponse({ status, retryAfter: at < 0 ? undefined : headers[at + 1], text });
  }

  #onRead(data: Buffer, bytes: number): boolean {
    this.#listener?.onData();
    const chunks = this.#chunks;
    const copied = chunks.length;
    // Without a listener, the bytes arrived on an idle connection.
    if (!this.#listener || typeof this.#parser.execute(data, 0, bytes) !== "number") {
      this.#fail(Object.assign(new Error("invalid HTTP response"), { code: "HPE_INVALID" }));
    }
    for (let at = copied; at < chunks.length; at++) chunks[at] = Buffer.from(chunks[at]!);
    return true;
  }

  #onEnd(): void {
    this.#parser.finish(); // a response without a length ends with its connection
    this.#fail(Object.assign(new Error("connection closed"), { code: "ECONNRESET" }));
  }

  #fail(error: Error): void {
    const listener = this.#listener;
    this.destroy();
    listener?.onError(error);
  }
}
