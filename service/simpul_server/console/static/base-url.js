// A proxy may serve the node under a path such as /simpul/.

/** The path of the node's root, with a slash at its end. */
export const BASE = new URL("..", import.meta.url).pathname;
