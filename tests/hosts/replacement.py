"""The manual's steps that replace a host of a replication group."""

from tests.harness.support import wait_until
from tests.hosts.crashes import power_on_in_order
from tests.hosts.site import Site

_FILES = "/etc/simpul /opt/simpul* /var/lib/simpul* /var/backups/simpul /usr/local/bin/simpul* /root/n[0-9]"


def replace_last_host(site: Site, address: str) -> None:
    """Its machine loses power, and comes back without Simpul at `address`. Two steps fail, and are repeated."""
    *others, host = site.hosts
    old, old_name = host.address, max(site.folder.glob("simpul-cluster/n[0-9]")).name
    name = old_name if address == old else f"n{int(old_name[1:]) + 1}"
    host.cut_power()
    for unit in (host.root / "etc/systemd/system").rglob("simpul*"):
        unit.unlink()
    power_on_in_order([host])
    host.run(f"rm -rf {_FILES}")
    join = f"s|^PEERS=.*|SIMPUL_JOIN=https://{others[0].address}:8001|"
    site.type(f"sed -i '{join}' simpul-cluster/{old_name}/node.env")
    if address != old:
        host.change_address(address)
        site.operate(f"""
            simpul certs --out simpul-cluster {name},{address},simpul.example.org
            cd simpul-cluster; mv {old_name} {name}
            mv {name}.pem {name}/node.pem; mv {name}-key.pem {name}/node-key.pem
            sed -i 's/{old}/{address}/g; s/^NODE_ID=.*/NODE_ID={name}/' {name}/*
            sed -i 's/{old}/{address}/g' */node.env""")
    install = f"ssh root@{address} 'sh {name}/install.sh -c constraints.txt simpul-*.post1-*.whl'"
    promote = f"simpul members promote https://{address}:8001 --in-place-of https://{old}:8001"
    site.type(f"scp -r simpul-cluster/{name} simpul-*.whl constraints.txt root@{address}:")
    host.run(f"mv {name}/redis.conf misplaced.conf")
    assert "redis.conf" in site.type(f"! {install}")
    site.operate(f"! {promote}")
    host.run(f"mv misplaced.conf {name}/redis.conf")
    site.type(install)
    wait_until(lambda: '"ready":true' in site.get("/readyz", host), "the new node")
    site.operate(promote)
    if address != old:
        for other in others:
            other.run(f"sed -i '/^REDIS_URL/s/{old}/{address}/' /etc/simpul/node.env")
            other.run("systemctl restart simpul && simpul host start")
    site.operate("simpul redis wait")
