/** The types of the HTTP API by path. `npm run generate` generates them from the OpenAPI document. */

import type { components, paths } from "../openapi";

interface Json<Body> {
  content: { "application/json": Body };
}

/** The requests and responses of the API, by name. */
export type Schemas = components["schemas"];
/** The paths that take a POST. */
export type Path = { [P in keyof paths]: paths[P] extends { post: object } ? P : never }[keyof paths];
export type Request<P extends Path> = paths[P]["post"] extends { requestBody?: Json<infer Body> } ? Body : never;
export type Answer<P extends Path> = paths[P]["post"] extends { responses: { 200: Json<infer Body> } } ? Body : never;
