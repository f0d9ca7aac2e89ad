"""The certificate authority of the TypeScript client under global-agent, which replaces the agent of every request."""

import os
from pathlib import Path

import pytest

from tests.harness.network.certificates import make_certificates
from tests.typescript.package import built, run

pytestmark = pytest.mark.slow

PROGRAM = """
const [url, route, ca] = process.argv.slice(1);
let hasTunnelled = false;
const proxy = http.createServer().on("connect", (_request, socket) => {
  hasTunnelled = true;
  socket.write("HTTP/1.1 200 OK\\r\\n\\r\\n");
  stream.pipeline(socket, net.connect(new URL(url).port, "127.0.0.1"), socket, () => {});
});
proxy.listen(0, "127.0.0.1", async () => {
  require("global-agent").bootstrap({ forceGlobalAgent: route !== "own agent" });
  GLOBAL_AGENT.HTTP_PROXY = `http://127.0.0.1:${proxy.address().port}`;
  if (route === "no proxy") GLOBAL_AGENT.NO_PROXY = "127.0.0.1";
  const agentCa = process.env.AGENT_CA && fs.readFileSync(process.env.AGENT_CA, "utf8");
  if (agentCa) https.globalAgent.addCACertificates(agentCa);
  const { Simpul } = require("./");
  const sp = new Simpul({ urls: url, ca, timeoutMs: 60_000 });
  const outcome = await new Promise((resolve) => {
    const { request } = https; // a few errors are enough, although the client would retry
    let errors = 0;
    https.request = (...args) => request(...args).on("error", (error) => ++errors > 3 && resolve(error.message));
    sp.cache.increment("visits").then(() => resolve("trusted"));
  });
  console.log(hasTunnelled, outcome);
  process.exit();
});
"""


@pytest.mark.parametrize(
    ("route", "authorities", "is_trusted"),
    [
        ("proxy", {"ca": "right"}, True),
        ("proxy", {"SSL_CERT_FILE": "right"}, True),
        ("no proxy", {"ca": "right"}, True),
        ("proxy", {"ca": "other"}, False),
        ("proxy", {"SSL_CERT_FILE": "other", "NODE_EXTRA_CA_CERTS": "right"}, True),
        ("proxy", {"SSL_CERT_FILE": "other", "AGENT_CA": "right"}, True),
        ("proxy", {"ca": "other", "SSL_CERT_FILE": "right", "NODE_OPTIONS": "--use-openssl-ca"}, True),
        ("own agent", {"ca": "other", "NODE_EXTRA_CA_CERTS": "right"}, False),
    ],
)
@pytest.mark.first_cases(4)
def test_client_keeps_its_certificate_authority_under_global_agent(
    request: pytest.FixtureRequest, tmp_path: Path, route: str, authorities: dict[str, str], is_trusted: bool
) -> None:
    node = request.getfixturevalue("tls_env")
    make_certificates(tmp_path / "other", "127.0.0.1")
    files = {"right": node["SSL_CERT_FILE"], "other": str(tmp_path / "other/ca.pem")}
    env = {"PATH": os.environ["PATH"]} | {setting: files.get(value, value) for setting, value in authorities.items()}
    ca = env.pop("ca", "")
    output = run("node", "-e", PROGRAM, node["SIMPUL_URL"], route, ca, cwd=built(), env=env)
    has_tunnelled, _, outcome = output.strip().partition(" ")
    assert (has_tunnelled == "true") == (route == "proxy")
    assert outcome == "trusted" if is_trusted else "certificate" in outcome
