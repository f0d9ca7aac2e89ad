"""The script that installs the folder of `simpul init` on its host."""

from simpul_server.cli.host_files import Cluster, Host

_NODE_PACKAGES = """\
warn() { echo "install.sh: $*" >&2; }
fail() { warn "$@"; exit 1; }
[ $# -gt 0 ] || fail "name what pip should install: sh $0 simpul-*.whl"
[ "$(id -u)" = 0 ] || fail "run this as root"
[ ! -e /etc/simpul/node.env ] || fail "this host has a node already: /etc/simpul/node.env exists. Nothing was changed"
here=$(dirname "$0")
umask 022

export DEBIAN_FRONTEND=noninteractive
apt-get update
apt-get install -y python3-venv chrony curl
python3 -c "import socket; socket.socket().bind(('$address', 0))" 2> /dev/null ||
    fail "this folder is for $address, which is not an address of this host"
python3 -m venv /opt/simpul
/opt/simpul/bin/pip install "$@"
ln -sf /opt/simpul/bin/simpul /usr/local/bin/simpul

# Leases rely on clocks that run evenly.
echo 'maxslewrate 10000' > /etc/chrony/conf.d/simpul.conf
systemctl restart chrony || warn "chrony does not start here. Keep the clock synchronized in another way"

id simpul > /dev/null 2>&1 || useradd --system --home-dir /var/lib/simpul --shell /usr/sbin/nologin simpul
install -d -m 700 -o simpul -g simpul /var/lib/simpul
install -d -m 755 /etc/simpul
install -m 644 "$here/ca.pem" "$here/node.pem" /etc/simpul
install -m 600 -o simpul "$here/node-key.pem" /etc/simpul
"""

_REDIS_PACKAGE = """\
if ! command -v redis-server > /dev/null; then
    apt-get install -y redis-server
    systemctl disable --now redis-server # the package's own instance
fi
# Redis forks to save its data.
mkdir -p /etc/sysctl.d
echo 'vm.overcommit_memory = 1' > /etc/sysctl.d/60-simpul-redis.conf
sysctl -p /etc/sysctl.d/60-simpul-redis.conf || true # its exit code does not show every failure
[ "$(cat /proc/sys/vm/overcommit_memory)" = 1 ] ||
    warn "vm.overcommit_memory cannot be set here, as in a container. Set it to 1 on the machine that runs this one," \\
        "or Redis may fail to save its data when memory is short"
"""

_REDIS_FILES = """\
install -d -m 700 -o redis -g redis /var/lib/simpul-redis
install -m 600 -o redis "$here/node-key.pem" /etc/simpul/redis-key.pem
install -m 600 -o redis "$here/redis.conf" /var/lib/simpul-redis
install -m 644 "$here/keep_overwritten.sh" /etc/simpul
install -m 700 "$here/simpul-redis-cli" /usr/local/bin
"""

_START = """\
install -m 644 "$here"/*.service /etc/systemd/system
install -m 600 "$here/node.env" /etc/simpul
systemctl daemon-reload
systemctl enable --now $units
/opt/simpul/bin/simpul host schedule-backups || warn "this host makes no backups"
"""

_WAIT = """\
for _ in $(seq 90); do
    if curl -sf --max-time 2 --noproxy '*' --cacert /etc/simpul/ca.pem "https://$address:8001/readyz" > /dev/null; then
        echo "The cluster is ready."
        exit
    fi
    sleep 1
done
fail "the node is installed, but not ready. Do the other hosts run, with open ports? See journalctl -u simpul"
"""

_CONTINUE = 'echo "This host is installed. Continue with the next one."\n'


def install_script(cluster: Cluster, host: Host) -> str:
    """The script can be repeated after a failure until it has installed node.env. From then on it refuses to run,
    because it would replace the settings of a running host.
    """
    if cluster.external_redis_url:
        units, redis = "simpul", []
    else:
        units, redis = "simpul-redis simpul", [_REDIS_PACKAGE + _REDIS_FILES]
    header = f"""\
#!/bin/sh
# Installs a host of a Simpul cluster on Debian 12 or later. Its arguments are passed to `pip install`.
set -eu
address={host.address}
units='{units}'
"""
    ending = _WAIT if host == cluster.hosts[-1] else _CONTINUE
    return "\n".join([header, _NODE_PACKAGES, *redis, _START, ending])
