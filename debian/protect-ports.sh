#!/bin/sh
# The preinst of each package that depends on Caddy. Caddy's package enables a welcome page on port
# 80, which would compete with another web server at every boot. apt runs this before it configures
# Caddy. A Caddy that is running is left alone.
set -e
# deb-systemd-helper needs this variable, which is missing when .ci/deps.sh runs the script.
export DPKG_MAINTSCRIPT_PACKAGE="${DPKG_MAINTSCRIPT_PACKAGE:-kalpis}"

is_port_taken() {   # 80 or 443
	grep -Eqs ':(0050|01BB) 0+:0000 0A ' /proc/net/tcp /proc/net/tcp6
}

# A server may be stopped just now, for example while apt upgrades it.
has_web_server() {
	for program in nginx apache2 traefik haproxy lighttpd dockerd podman; do
		if command -v $program >/dev/null; then return 0; fi
	done
	is_port_taken
}

if [ "$1" != abort-upgrade ] && [ -z "$DPKG_ROOT" ] && has_web_server; then
	# A preset affects only the first installation of a unit.
	mkdir -p /run/systemd/system-preset
	echo "disable caddy.service" >/run/systemd/system-preset/50-kalpis.preset
	if [ -d /run/systemd/system ] && is_port_taken && grep -qs '^:80 {' /etc/caddy/Caddyfile &&
		deb-systemd-helper --quiet is-enabled caddy.service &&
		! systemctl --quiet is-active caddy; then
		echo "Disabling caddy.service, because another web server has its ports."
		deb-systemd-helper disable caddy.service || true
		deb-systemd-invoke stop caddy.service || true
	fi
fi
#DEBHELPER#
