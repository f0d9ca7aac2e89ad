#!/bin/sh
# Upgrades a host that `simpul init` of any release has set up: docs/operate/hosts.md#upgrade-three-hosts
# Usage: sh upgrade.sh [--force] [--wait SECONDS] ARGUMENTS OF PIP INSTALL...
#        sh upgrade.sh --install-only ARGUMENTS OF PIP INSTALL...
set -eu
fail() { echo "upgrade.sh: $*" >&2; exit 1; }

options=
install_only=
while :; do
    case ${1-} in
        --install-only) install_only=yes; shift ;;
        --force | --wait=*) options="$options $1"; shift ;;
        --wait) [ $# -gt 1 ] || fail "--wait needs a number of seconds"; options="$options $1 $2"; shift 2 ;;
        *) break ;;
    esac
done
[ -z "$install_only" ] || [ -z "$options" ] || fail "--install-only takes no other option"
[ $# -gt 0 ] || fail "name what pip should install: sh $0 -c constraints.txt simpul-VERSION-py3-none-any.whl"
[ "$(id -u)" = 0 ] || fail "run this as root"
[ -e /etc/simpul/node.env ] || fail "this host has no node of \`simpul init\`: /etc/simpul/node.env does not exist"
umask 022

releases=/opt/simpul-releases
mkdir -p $releases
exec 9< $releases
flock -n 9 || fail "another upgrade is running on this host"
# The size of the release in use is only an estimate: it may have packages that the new one does not get.
needed=$(du -sm /opt/simpul/ | cut -f1)
free=$(df -Pm $releases | awk 'NR == 2 { print $4 }')
[ "$free" -gt "$needed" ] ||
    echo "upgrade.sh: warning: $releases has $free MiB free, and may need $needed MiB. Make room: a full disk stops Redis" >&2
release=$releases/$(date -u +%Y-%m-%dT%H%M%SZ)
mkdir "$release"
trap '[ "$release" -ef /opt/simpul ] || [ "$release" -ef $releases/next ] || rm -rf "$release"' EXIT
trap 'exit 1' HUP INT TERM

# The node keeps running meanwhile.
python3 -m venv "$release"
"$release/bin/pip" install --quiet "$@" || fail "pip failed. Nothing was changed"
[ -x "$release/bin/simpul" ] || fail "pip did not install Simpul: name its wheel. Nothing was changed"
sync -f "$release"
if [ -n "$install_only" ]; then
    ln -sfn "$release" $releases/next
    sync -f $releases
    echo "The new release is installed as $releases/next. The node keeps its release."
    exit
fi
# shellcheck disable=SC2086 # the options are separate words
"$release/bin/simpul" host upgrade $options
