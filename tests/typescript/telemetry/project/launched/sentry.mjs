// For `node --import`.
import * as Sentry from "@sentry/node";
import optionsFor from "./sentry-options.cjs";

Sentry.init(optionsFor(Sentry));
