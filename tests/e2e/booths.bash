# booths.bash: kiosks whose network can be disconnected. Source it after town.bash.
#
#	booths_town N T VOTERS KIOSK...   opens an election, and starts these kiosks
#	plug_kiosks, unplug               connect or disconnect all kiosks, but not the nodes
#	type_at KIOSK LINE...             the voter there types
#	shows KIOSK TEXT                  has the kiosk printed this?
#	slip_says KIOSK TEXT              does one of its slips contain this?
#	switch_off KIOSK, close_kiosk KIOSK
client=$bin/voter-client observer=$bin/voter-observer

answer_has() { grep -q -- "$1" "$town/answer"; }

# --- TCP forwarders: one between the nodes, and one from the kiosks to the nodes ----------------

plug() {   # name, port...
	local name=$1
	shift
	python3 -B tests/e2e/tcp_forwarder.py "$@" >"$town/$name.wires" &
	wires=$!
	within 60 grep -q ready "$town/$name.wires" || die "the TCP forwarder for $name does not start"
}
plug_kiosks() { plug kiosks "${town_ports[@]}"; }
unplug() { kill "$wires" && wait "$wires" 2>/dev/null; }

# --- kiosks -------------------------------------------------------------------------------------

declare -A input pid
make_kiosk() {   # number
	local dir=$town/kiosk$1
	must "$client" keygen --out "$dir" -p "$town/pass"
	town_kiosk "$dir" "$1" "idle_s = 300"
}
serve() {   # number
	local dir=$town/kiosk$1 fd
	mkfifo "$dir/in"
	"$client" --config "$dir/kiosk.ini" --plain <"$dir/in" >"$dir/out" 2>>"$dir/log" &
	pid[$1]=$!
	exec {fd}>"$dir/in"
	input[$1]=$fd
}
type_at() {   # number, line...
	local fd=${input[$1]}
	shift
	printf '%s\n' "$@" >&"$fd"
}
shows() { grep -q -- "$2" "$town/kiosk$1/out"; }   # number, text
slip_says() { grep -q -- "$2" "$town/kiosk$1"/slips/*.txt; }
switch_off() { kill "${pid[$1]}" && wait "${pid[$1]}"; }   # number
close_kiosk() { "$client" close --config "$town/kiosk$1/kiosk.ini" --wait 60; }

booths_town() {   # nodes, threshold, voters, kiosk...
	local port i peers=() n_=$1 t_=$2 voters=$3
	shift 3
	town_host=127.0.0.2
	town_new "$(mktemp -d)" "$n_" "$t_"
	for port in "${town_ports[@]}"; do
		for i in $(seq 2 9); do peers+=($((port + i))); done
	done
	plug nodes "${peers[@]}"
	for i in $(seq "$n_"); do town_start "$i"; done
	town_wait_up
	town_ceremony
	town_enrol "$voters"
	for i in "$@"; do make_kiosk "$i"; done
	town_step open
	plug_kiosks
	for i in "$@"; do serve "$i"; done
}

# Takes an enrolled election to its end: a voter chooses Alan at a kiosk, and an observer verifies it.
vote_and_verify() {
	town_export 1
	make_kiosk 1
	town_step open
	serve 1
	type_at 1 "$(code 1)" yes 2 next lock cast
	holds "a voter gets a receipt at the kiosk" within 120 shows 1 "^You have voted.$"
	switch_off 1
	town_step close
	must close_kiosk 1
	town_step end
	town_shares 1
	town_step result
	town_export 1
	exits 0 "the result verifies" "$observer" verify --details \
		"$town/election.kalpis" -f "$fingerprint"
	holds "and has that vote" grep -qE "^    Alan +1$" "$town/answer"
}
