/** A condition variable for async code. */

export class Condition {
  private changed: Promise<void> | undefined;
  private resolve = () => {};

  /** Resolves at the next `notify`. */
  wait(): Promise<void> {
    return (this.changed ??= new Promise((resolve) => (this.resolve = resolve)));
  }

  async until(isMet: () => boolean): Promise<void> {
    while (!isMet()) await this.wait();
  }

  notify(): void {
    if (!this.changed) return;
    this.changed = undefined;
    this.resolve();
  }
}
