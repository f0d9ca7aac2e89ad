/** The twin of library_errors.py. */

import { createRequire } from "node:module";

/** It also finds the packages in NODE_PATH. */
export const require = createRequire(new URL("../../../client/js/package.json", import.meta.url));

class OutOfStock extends Error {
  constructor(items) {
    super("out of stock");
    this.items = items;
  }
}

export const libraries = {
  zod() {
    const { z, ZodError } = require("zod");
    return { fail: () => z.number().parse("many"), errorClass: ZodError, read: (error) => error.issues[0].code };
  },

  gaxios() {
    const { GaxiosError, request } = require("gaxios");
    const fetchImplementation = async () => new Response("", { status: 404 });
    const fail = () => request({ url: "http://127.0.0.1:9/labels/7", fetchImplementation });
    return { fail, errorClass: GaxiosError, read: (error) => error.status };
  },

  aws() {
    const { GetObjectCommand, S3Client, S3ServiceException } = require("@aws-sdk/client-s3");
    const body = Buffer.from("<Error><Code>NoSuchKey</Code><Message>no label</Message></Error>");
    const options = {
      region: "us-east-1",
      endpoint: "http://127.0.0.1:9",
      credentials: { accessKeyId: "dummy", secretAccessKey: "dummy" },
      defaultsMode: "standard",
      requestHandler: { handle: async () => ({ response: { statusCode: 404, headers: {}, body } }) },
    };
    const fail = () => new S3Client(options).send(new GetObjectCommand({ Bucket: "labels", Key: "7" }));
    return { fail, errorClass: S3ServiceException, read: (error) => error.$metadata.httpStatusCode };
  },

  "own class": () => ({
    fail: () => Promise.reject(new OutOfStock(["tea", "rice"])),
    errorClass: OutOfStock,
    read: (error) => error.items,
  }),
};
