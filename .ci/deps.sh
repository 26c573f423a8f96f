#!/bin/sh
# deps.sh: the Debian packages that Kalpis needs, each with its reason.
#
# deps.sh install GROUP...   install what is missing; silent when nothing is. At a terminal it asks
#                            first, unless YES=1, CI or DEBIAN_FRONTEND=noninteractive is set
# deps.sh check GROUP...     exit 1 and say what is missing; install nothing
# deps.sh list GROUP...      the packages, missing or not
# Groups: build (the programs), test (make lint, make test), unit (tests in C), page (make page),
# demo (make demo), web (make demo-web), fuzz (make fuzz), deb (make deb), try (tests of packages), emulate (tests on
# other processors), remote (tests/e2e/full_remote and full_online), online (make
# install-online), full (the rest of make test-full), all.
# tests/binaries/test_dependencies compares them with what the targets start.
set -eu

is_ubuntu() {
	grep -qsE '^ID(_LIKE)?=.*ubuntu' /etc/os-release
}

# group, package, reason
packages() {
	cat <<-'END'
	build gcc                the compiler
	build libc6-dev          the C library's headers
	build make               builds everything
	build gettext            compiles the translations
	build libdecaf-dev       the group ristretto255
	build libsodium-dev      Ed25519, SHA-2, sealed files, random numbers, locked memory
	build libgmp-dev         the integer groups of Belenios elections
	build libzmq3-dev        the transport between kiosks, nodes and observers
	build libfontconfig-dev  which letters the kiosk's screen has
	build libfribidi-dev     Arabic and Hebrew names on the kiosk's screen
	build libncurses-dev     the kiosk's screen
	build libedit-dev        line editing at meetings
	build libcurl4-openssl-dev sends mail, and calls partner servers and sign-in providers
	build libcjose-dev       verifies the ID tokens of members who sign in
	build libssl-dev         reads the server's private key for signing in
	build libunistring-dev   names in every script: width, where lines break
	build libsqlite3-dev     the block store and the server's database
	build libjansson-dev     election definitions and reports in JSON
	build libinih-dev        reads configuration files
	build libqrencode-dev    QR codes on slips, cards and pages
	build libpango1.0-dev    lays out PDF documents in every script
	build fonts-noto-core    fonts for PDF documents
	build fonts-noto-mono    the font for codes and fingerprints
	build libespeak-ng-dev   the kiosk's voice
	build libasound2-dev     sound cards, and whether headphones are plugged in
	build libsndfile1-dev    recordings of names that the kiosk speaks
	build libsonic-dev       changes the speed of recorded names
	build libyaml-dev        reads lists of GitHub users from Elekto
	build libzip-dev         unpacks spreadsheets
	build libexpat1-dev      reads the XML in spreadsheets
	build libcups2-dev       slips on the printers of CUPS
	build libmicrohttpd-dev  serves the voting page, the console and the result page
	test  fonts-noto-cjk     Chinese names in reports and letters
	test  fonts-noto-color-emoji emoji in reports and letters
	test  binutils           readelf: what is really in the binaries
	test  libcmocka-dev      the unit test framework
	unit  libcmocka-dev      the unit test framework
	test  valgrind           the constant-time check (make ct)
	unit  valgrind           the constant-time check (make ct)
	test  python3            the lint, the reference verifier, whole elections
	test  spin               searches the model of consensus
	test  tmux               the full screen of the kiosk on a real terminal
	test  procps             pgrep, which finds the processes under test
	test  iproute2           nodes in network namespaces of their own
	test  nftables           simulates packet loss and network partitions
	test  groff-base         the manual pages, read for faults
	test  poppler-utils      papers turned into text and pictures
	test  zbar-tools         reads the QR codes in documents
	test  cups-daemon        CUPS itself, for slips on its printers
	test  belenios-tool      tests interoperability with Belenios
	test  clang-tidy         mistakes in new C
	test  flake8             mistakes in new Python
	test  mypy               the types of Python that ships
	test  clang              compiles the pages' WebAssembly
	page  clang              compiles the pages' WebAssembly
	test  lld                links the pages' WebAssembly
	page  lld                links the pages' WebAssembly
	test  chromium           tests the pages in a browser
	test  wabt               instruments the voting page's WebAssembly (test_prover_trace)
	test  curl               tests the address of a meeting with phones
	test  openssl            makes and reads certificates for browsers
	page  python3            generates parts of libdecaf's source, for the voting page
	page  wasi-libc          the C library of the WebAssembly in trustee.html
	page  libclang-rt-dev-wasm32 the compiler runtime for WebAssembly
	try   webkit2gtk-driver  the voting page in WebKit (full_vote_page)
	online systemd           runs the service and the gateway
	online caddy             TLS in front of the gateway
	online rsync             copies backups
	online openssh-client    sends backups to another server
	online curl              tests that the address leads to this server
	online ca-certificates   lets curl and libcurl check certificates
	online tzdata            the organiser's time zone
	test  openssh-client     makes the backup key that a server shows during setup
	test  rsync              copies the backup of a stored online election
	test  python3-aiosmtpd   mail servers on loopback
	test  python3-hypothesis draws the elections of the lifecycle test
	test  python3-yaml       reads the description of the server's API
	test  caddy              gives the console and its elections their host names (test_console)
	full  python3-venv       installs Schemathesis, which fuzzes the server's API
	test  tzdata             times that daylight saving skips (test_online)
	remote rsync             copies the backups of full_online
	remote openssh-server    receives the backups of full_online
	remote pebble            a certificate authority that refuses (full_server_outages)
	remote caddy             TLS in front of a gateway (full_remote)
	remote msmtp             sends voting codes to a mail server
	remote python3-aiosmtpd  mail servers on loopback
	remote openssl           reads Caddy's certificate for the browser
	remote curl              tests the address of a meeting or an online election
	try   xvfb               a display for WebKit
	deb   build-essential    makes packages (make deb)
	deb   debhelper          builds Debian packages
	try   lintian            knows what is wrong with packages (full_packages)
	try   debootstrap        makes a minimal Debian for installation tests
	try   systemd-container  boots a minimal Debian (full_online_packages)
	full  libreoffice-calc-nogui opens the result's workbook (full_spreadsheet)
	full  default-jre-headless runs Keycloak (full_sign_in_keycloak)
	full  buildah            builds and runs the container image (full_container)
	full  apache2-bin        a reverse proxy, without its service (full_server_proxies)
	full  maven              downloads Keycloak
	full  qemu-system-x86    boots the packages (full_packages_boot)
	emulate bochs            a processor with AVX-512 IFMA (full_ifma)
	emulate bochs-term       the emulator's display
	emulate bochsbios        the emulator's BIOS
	emulate vgabios          its video BIOS, which apt leaves out where QEMU is installed
	demo  python3            drives the election of the demo
	demo  poppler-utils      reads the printed papers, as its people do
	web   caddy              gives each election of make demo-web its host name
	web   python3-aiosmtpd   the mail server of make demo-web
	web   iproute2           delays between the partner servers of make bench-server
	fuzz  clang              libFuzzer's compiler
	fuzz  libclang-rt-dev    libFuzzer and its sanitizers
	fuzz  libcmocka-dev      the unit test framework
	END
	is_ubuntu || echo "test firefox-esr tests the pages in a second browser"
	is_ubuntu || echo "test chromium-headless-shell makes the browser tests faster"
	# Debian 12 has these names in tzdata.
	if dpkg --compare-versions "$(dpkg-query -W -f='${Version}' base-files 2>/dev/null)" ge 13 2>/dev/null; then
		for group in online test web; do
			echo "$group tzdata-legacy names of time zones that browsers still use, such as Asia/Calcutta"
		done
	fi
	# Debian 12's package cargo is too old for stv-rs.
	if [ "$action" = list ] || ! command -v cargo >/dev/null; then
		cargo=cargo
		! grep -qs '^VERSION_CODENAME=bookworm' /etc/os-release || cargo=cargo-web
		echo "full $cargo builds stv-rs, another counter for Meek's method (full_meek)"
	fi
	# The page's TypeScript brings its tools itself.  Who has npm has Node.js, from wherever.
	if [ "$action" = list ] || ! command -v npm >/dev/null; then
		for group in test page web; do
			echo "$group nodejs builds and tests the pages"
			echo "$group npm installs the pages' build tools"
		done
	fi
}

# CometBFT, which orders the ballots of elections that name it (docs/spec/engines.md): Debian has no
# package, so it is built from its source where there is a recent Go.  Without it its tests are skipped;
# with CI=true nothing is, and that is a failure here.
build_cometbft() {
	PATH="$PATH:${HOME:-/root}/go/bin:/usr/local/go/bin"
	if command -v cometbft >/dev/null; then return; fi
	case $(go env GOVERSION 2>/dev/null) in
	"" | go1.[0-9] | go1.[0-9].* | go1.1[0-9]* | go1.2[01]*)
		without_cometbft "it is built with Go 1.22.11 or later (https://go.dev/dl/), which is not here"
		return
		;;
	esac
	[ -w /usr/local/bin ] && GOBIN=/usr/local/bin && export GOBIN
	echo "Kalpis builds CometBFT from its source; that takes some minutes, once."
	for _ in 1 2 3; do   # its parts come over the network
		if go install github.com/cometbft/cometbft/cmd/cometbft@v0.38.25; then return; fi
		sleep 5
	done
	without_cometbft "it could not be built"
}

without_cometbft() {   # why
	if [ "${CI:-}" = true ]; then
		echo "There is no CometBFT, whose tests CI=true does not skip: $1." >&2
		exit 69
	fi
	# Who has no Go has not asked for it.
	[ "$1" != "it could not be built" ] || echo "CometBFT: $1.  Its tests will be skipped." >&2
}

# Ubuntu has no package firefox-esr, and its snap cannot read the tests' temporary folders.
mention_firefox() {
	if is_ubuntu && ! command -v firefox-esr >/dev/null; then
		echo "The tests in Firefox need Mozilla's build on the PATH, not Ubuntu's snap." >&2
	fi
}

is_interactive() {
	[ -t 0 ] && [ -t 2 ] && [ "${YES:-}" != 1 ] && [ -z "${CI:-}" ] &&
		[ "${DEBIAN_FRONTEND:-}" != noninteractive ]
}

# Runs apt-get, and waits up to half an hour for another apt, such as a new server's first upgrade.
# apt's own DPkg::Lock::Timeout does not cover the locks of the package lists and the downloads.
# What apt-get starts must not inherit our lock, which is descriptor 9.
apt_get() {
	tries=0
	while :; do
		code=0
		{ errors=$($run env LC_ALL=C DEBIAN_FRONTEND=noninteractive apt-get "$@" 2>&1 >&8 8>&- 9<&-) ||
			code=$?; } 8>&1
		case $code:$errors in
		100:*"Could not get lock"*) [ $((tries += 1)) -le 360 ] || break ;;
		*) break ;;
		esac
		[ "$tries" != 1 ] ||
			echo "Another program is installing packages. Waiting up to 30 minutes for it to finish." >&2
		sleep 5
	done
	[ -z "$errors" ] || printf '%s\n' "$errors" >&2
	return "$code"
}

action=${1:?install, check or list}
shift
if [ "$action" = install ]; then
	exec 9<"$0" && flock 9   # make may want two groups at once, and apt serves one
	case " $* " in
	*" test "* | *" all "*) mention_firefox && build_cometbft ;;
	esac
fi

missing="" reasons="" known=""
[ "$action" = list ] || known=$(dpkg-query -W -f=' ${Package}=${Status}' 2>/dev/null) || :
while read -r group name reason; do
	case " $* " in
	*" $group "* | *" all "*) ;;
	*) continue ;;
	esac
	case " $missing " in *" $name "*) continue ;; esac   # another group has it, too
	[ "$action" != list ] || { echo "$name" && continue; }
	case $known in *" $name=install ok installed"*) continue ;; esac
	missing="$missing $name"
	reasons="$reasons$(printf '\n  %-20s %s' "$name" "$reason")"
done <<END
$(packages)
END
[ -n "$missing" ] || exit 0

if ! command -v dpkg-query >/dev/null; then
	echo "This system has no dpkg-query, so Kalpis cannot check or install its dependencies." >&2
	echo "On Debian it needs the packages below. If the build stops at a missing header or" >&2
	echo "program, install your system's equivalent and try again.$reasons" >&2
	[ "$action" != check ] || exit 1
	exit 0
fi

if [ "$action" = check ]; then
	echo "These Debian packages are missing, and Kalpis is built with them:$reasons" >&2
	echo "Next: make deps   (installs them; asks for your password if you are not root)" >&2
	exit 1
fi
echo "Kalpis needs these Debian packages, which are missing:$reasons"
if is_interactive; then
	printf 'Install them now? [Y/n] ' >&2
	read -r answer || answer=no
	case $answer in
	"" | [Yy] | [Yy][Ee][Ss]) ;;
	*) echo "No package was installed.  Next, as root: apt-get install$missing" >&2 && exit 1 ;;
	esac
fi
run=""
if [ "$(id -u)" != 0 ]; then
	if ! command -v sudo >/dev/null; then
		echo "Installing needs root, and there is no sudo.  Next, as root: apt-get install$missing" >&2
		exit 77
	fi
	run="sudo"
fi
case "$missing " in
*" caddy "*) [ ! -d /run/systemd/system ] || $run sh "${0%/*}/../debian/protect-ports.sh" install ;;
esac
apt_get update -q
# shellcheck disable=SC2086
apt_get install -y -q --no-install-recommends $missing

# Caddy's package starts a web server on port 80. Demos and tests start a Caddy of their own, and
# the setup of a server enables the service. A Caddy that was already installed is left alone.
case "$missing " in
*" caddy "*)
	if [ -d /run/systemd/system ]; then
		case " $* " in
		*" online "*) ;;
		*) $run systemctl disable --now caddy ;;
		esac
	fi
	;;
esac
