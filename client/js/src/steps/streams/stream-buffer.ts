/** The encoded items of a run that wait for a request. Like the stream in Redis, the buffer keeps the newest. */

export const GAP = '{"kind":"gap"}';
const STREAM_BYTES_MAX = 1024 * 1024;
const BATCH_BYTES = 32 * 1024;
/** What an item counts at least. So a batch has fewer than 1000 items. */
const ITEM_BYTES_MIN = 40;

export class StreamBuffer {
  addedCount = 0;
  /** Whether items were dropped since the last batch. */
  hasOverflowed = false;
  private entries: { item: string | undefined; bytes: number }[] = [];
  private bytes = 0;

  get length(): number {
    return this.entries.length;
  }

  get hasFullBatch(): boolean {
    return this.bytes >= BATCH_BYTES;
  }

  /** Undefined adds no item, but causes a batch. */
  add(item: string | undefined): void {
    const bytes = Math.max(Buffer.byteLength(item ?? ""), ITEM_BYTES_MIN);
    this.entries.push({ item, bytes });
    this.bytes += bytes;
    this.addedCount++;
    if (this.bytes > STREAM_BYTES_MAX) {
      this.takeBatch(); // to drop single items would copy the array for each
      this.hasOverflowed = true;
    }
  }

  takeBatch(): string[] {
    let count = 0;
    let batchBytes = 0;
    while (count < this.length && batchBytes < BATCH_BYTES) batchBytes += this.entries[count++]!.bytes;
    this.bytes -= batchBytes;
    const items = this.entries.splice(0, count).flatMap(({ item }) => item ?? []);
    if (this.hasOverflowed) items.unshift(GAP);
    this.hasOverflowed = false;
    return items;
  }

  clear(): void {
    this.entries = [];
    this.bytes = 0;
  }
}
