// The usual file that sets up OpenTelemetry. With the guide's advice, it has no listener.
const { getNodeAutoInstrumentations } = require("@opentelemetry/auto-instrumentations-node");
const { NodeSDK } = require("@opentelemetry/sdk-node");

const sdk = new NodeSDK({ instrumentations: [getNodeAutoInstrumentations()] });
sdk.start();
exports.sdk = sdk;
if (!process.env.ADVICE) process.on("SIGTERM", () => sdk.shutdown().finally(() => process.exit(0)));
