/** Recognizes a request of `sp.call` with which a job's function ends its own delivery. */

interface RawRequest {
  op?: string;
  receipt?: string;
  receipts?: string[];
  error?: string;
  reason?: string;
  count_attempt?: boolean;
  operations?: (RawRequest | undefined)[];
}

const SETTLING = ["queue.ack", "queue.nack", "queue.bury"];

/** The operation that settles this receipt, if the request has one. */
export function settlementIn(path: string, request: RawRequest, receipt: string): RawRequest | undefined {
  const operations = Array.isArray(request.operations)
    ? request.operations
    : [{ ...request, op: path.slice(1).replace("/", ".") }];
  const settles = (operation?: RawRequest) =>
    SETTLING.includes(operation?.op ?? "") && [operation?.receipt, operation?.receipts].flat().includes(receipt);
  return operations.find(settles);
}
