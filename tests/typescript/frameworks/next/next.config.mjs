// By default, a build may ask a registry for updates.
export default { experimental: { agentUpgrade: false } };
