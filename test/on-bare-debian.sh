#!/usr/bin/env bash
# `npm run test:bare [release [jest arguments]]`: `npm test` of the last commit as a newcomer meets it, on a minimal Debian with nothing but
# this machine's Node and npm. A machine that has OpenSSL, fonts or PostgreSQL hides what the scripts forget to fetch.
set -euo pipefail
cd "$(dirname "$0")/.."
if [ "$(id -u)" != 0 ] || ! command -v debootstrap >/dev/null; then
  echo 'This needs root and debootstrap.' >&2
  exit 1
fi

root=$(mktemp -d)
trap 'rm -rf --one-file-system "$root"' EXIT
chmod 755 "$root"
debootstrap --variant=minbase "${1:-bookworm}" "$root" | tail -n 1
find "$root/var/lib/apt/lists" -type f -delete
cp /etc/hosts "$root/etc/"
cp /etc/ssl/certs/ca-certificates.crt "$root/opt/"
cp "$(node -p process.execPath)" "$root/usr/local/bin/node"
cp -r "$(dirname "$(readlink -f "$(command -v npm)")")/.." "$root/opt/npm"
ln -s /opt/npm/bin/npm-cli.js "$root/usr/local/bin/npm"

home='/home/new comer'
clone="$home/Документы, 1"
chroot "$root" useradd --create-home --home-dir "$home" newcomer
git archive --prefix="${clone#/}/" HEAD | tar -x -C "$root"
chroot "$root" chown -R newcomer: "$home"

# Mounts and processes end with their namespaces, before the folder is deleted.
unshare --pid --kill-child --mount-proc="$root/proc" sh -ec '
  mount --rbind /dev "$0/dev"
  mount --rbind /sys "$0/sys"
  chroot --userspec=newcomer "$0" "$@"' "$root" \
  env -i --chdir="$clone" HOME="$home" PATH=/usr/local/bin:/usr/bin:/bin LANG=C.UTF-8 TZ=America/Lima \
  NODE_EXTRA_CA_CERTS=/opt/ca-certificates.crt npm test -- "${@:2}"
