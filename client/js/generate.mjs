// Writes src/openapi.ts from the OpenAPI document: the types of the API, and the paths that take a request id.
import { readFileSync, writeFileSync } from "node:fs";
import { load } from "js-yaml";
import openapiTS, { astToString } from "openapi-typescript";

const api = load(readFileSync("../../docs/api_spec.yaml", "utf8"));

function takesRequestId(schema) {
  if (schema?.$ref) return takesRequestId(api.components.schemas[schema.$ref.split("/").at(-1)]);
  return schema?.anyOf?.every(takesRequestId) ?? schema?.properties?.request_id !== undefined;
}

const withRequestId = Object.keys(api.paths).filter((path) =>
  takesRequestId(api.paths[path].post?.requestBody?.content["application/json"].schema),
);
// Every error response is a Problem, and listing them would take most of the file.
for (const operation of Object.values(api.paths).flatMap(Object.values)) {
  operation.responses = { 200: operation.responses[200] };
}
const types = astToString(await openapiTS(api, { defaultNonNullable: false, emptyObjectsUnknown: true }));
const paths = `export const WITH_REQUEST_ID: ReadonlySet<string> = new Set(${JSON.stringify(withRequestId)});\n`;
writeFileSync("src/openapi.ts", types + paths);
