// For `node --require`.
const Sentry = require("@sentry/node");
const optionsFor = require("./sentry-options.cjs");

Sentry.init(optionsFor(Sentry));
