// A project's options for Sentry.init, by the variable SETUP. The DSN comes from SENTRY_DSN.
module.exports = (Sentry) => ({
  tracesSampleRate: 1,
  ...{
    default: {},
    enableOpenTelemetrySetup: { enableOpenTelemetrySetup: true },
    openTelemetryIntegration: { integrations: [Sentry.openTelemetryIntegration()] },
  }[process.env.SETUP],
});
