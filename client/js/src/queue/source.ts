/** A topic, or one of its subscriptions, as requests name it. */
export interface Source {
  topic: string;
  subscription?: string;
}
