"""Makes the hosts' certificates expire, and renews them as the manual says."""

import pytest

from simpul_server.tls import private_authority
from tests.harness.support import wait_until
from tests.hosts.site import Site, blocks

RENEW, INSTALL_CERTIFICATES = blocks("secure.md", "Renew certificates")


def issue_certificates(site: Site, days: float) -> None:
    """Makes the hosts' certificates as old as if they had this many days left, on their disks and in simpul-cluster."""
    cluster = site.folder / "simpul-cluster"
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(private_authority, "_NODE_DAYS", days)
        for number, host in enumerate(site.hosts, 1):
            names = [f"n{number}", host.address, "simpul.example.org"]
            private_authority.make_for(names, cluster / names[0], *private_authority.authority_in(cluster), "node")
            for source, target in (("node", "node"), ("node-key", "node-key"), ("node-key", "redis-key")):
                text = (cluster / names[0] / f"{source}.pem").read_text()
                (host.root / f"etc/simpul/{target}.pem").write_text(text)


def expire_certificates_and_renew(site: Site) -> None:
    issue_certificates(site, -0.01)
    for host in site.hosts:  # which ends the connections that were made before the expiry
        host.run("systemctl restart simpul simpul-redis" + (" simpul-sentinel" if site.has_sentinel else ""))
    wait_until(lambda: "expired" in site.operate("! simpul status"), "the nodes to present expired certificates")
    site.operate(RENEW + INSTALL_CERTIFICATES)
    site.wait_until_healthy()
    for host in site.hosts:
        assert host.run("find /root /etc/simpul -name 'ca-key*'") == ""
