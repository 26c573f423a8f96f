#!/bin/bash
# The container's entry point.  `serve` runs the supervisor, the web processes and Caddy, each as
# its own user.  If one ends, so does the container, and its engine restarts it.  `health` is the
# health check.  Any other argument is a command of kalpis-server.
set -eu
home=/var/lib/kalpis-server run=/run/kalpis-server
export KALPIS_IN_CONTAINER=1

# A failing backup or mail account must not count: a proxy may stop routing to an unhealthy
# container.
if [ "$1" = health ]; then
	setpriv --reuid caddy --regid caddy --clear-groups curl -q -fsS --max-time 10 \
		--noproxy '*' --unix-socket $run/console/http \
		'http://console.localhost/health?only=console' || exit 1
	exit 0
fi

install -d -m 0750 -o kalpis-server -g kalpis-web $home
install -d -m 0750 -o kalpis-web -g caddy $run
install -d -m 0700 -o kalpis-server -g kalpis-server /run/kalpis-handover
install -d -m 0700 -o caddy -g caddy /var/lib/caddy
umask 0077
cd /

if [ "$1" != serve ]; then
	exec kalpis-server "$1" --home $home "${@:2}"
fi
if [ ! -e $home/Caddyfile ]; then
	echo "This server has not been set up." >&2
	echo "Next: docker compose run --rm kalpis setup --config /etc/kalpis/server.ini" >&2
	exit 78
fi

as_user() {   # user, then setpriv's options and the command
	exec setpriv --reuid "$1" --regid "$1" --init-groups --no-new-privs "${@:2}"
}

(as_user kalpis-server sed "s|$home/run|$run|g" $home/Caddyfile) >/etc/caddy/Caddyfile
# Behind a proxy, Caddy needs no privileged port, and the engine may have dropped the capability.
low_ports=(--inh-caps +net_bind_service --ambient-caps +net_bind_service)
setpriv "${low_ports[@]}" true 2>/dev/null || low_ports=()
trap 'kill $(jobs -p) 2>/dev/null; wait' EXIT
trap 'exit 0' TERM INT
set +e
HOME=$home as_user kalpis-server kalpis-server serve --no-web &
HOME=/ as_user kalpis-web kalpis-server web &
HOME=/var/lib/caddy as_user caddy "${low_ports[@]}" caddy run --config /etc/caddy/Caddyfile &
wait -n
exit 1
