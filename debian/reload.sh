#!/bin/sh
# The postinst of each package with a service. With --no-start, debhelper does not reload systemd,
# so a restart after an upgrade would use the old unit.
set -e
#DEBHELPER#
if [ "$1" = configure ] && [ -z "$DPKG_ROOT" ] && [ -d /run/systemd/system ]; then
	systemctl --system daemon-reload || true
fi
