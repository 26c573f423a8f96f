#!/bin/sh
# deps.sh: what Kalpis needs, and why. It is self-contained, because container images copy it alone.
#
# deps.sh install GROUP...   install what is missing; silent when nothing is. At a terminal it asks
#                            first, unless YES=1, CI or DEBIAN_FRONTEND=noninteractive is set.
#                            Without apt, this is the same as `probe`
# deps.sh check GROUP...     exit 1 and say what is missing; install nothing
# deps.sh probe GROUP...     the same, but ask pkg-config, the compiler and PATH instead of dpkg
# deps.sh list GROUP...      the Debian packages, missing or not
# deps.sh left-out           PROGRAM:LIBRARY for each optional library that is missing
# deps.sh cppflags|ldflags   the compiler options that locate the libraries
#
# The group `build` stands for core (every program), server (meetings and HTTP), fonts, and a group
# for each optional program. The others are short (make test), test (also make test-all and make
# lint), unit (tests in C), ct, page, demo, web (make demo-web), fuzz, format, deb, release, image,
# bare (packages for another Debian), qemu, try (tests of packages), emulate and cross (tests on
# other processors), remote (full_remote and backups), online (make install-online), full (the
# rest of make test-full), site, and all.
# tests/binaries/test_dependencies compares them with what the targets use.
set -eu

is_ubuntu() {
	grep -qsE '^ID(_LIKE)?=.*ubuntu' /etc/os-release
}

# group, package, pkg-config name (or a header, if some systems have no such name), reason
LIBRARIES="
	core          libdecaf-dev         decaf/decaf.h the group ristretto255 (libdecaf)
	core          libsodium-dev        libsodium     signatures, hashes and random numbers
	core          libgmp-dev           gmp           the integer groups of Belenios elections
	core          libzmq3-dev          libzmq        connects kiosks, nodes and observers
	core          libfontconfig-dev    fontconfig    which letters the kiosk's screen has
	core          libfribidi-dev       fribidi       Arabic and Hebrew names on the kiosk's screen
	core          libncurses-dev       ncursesw      the kiosk's screen
	core          libcurl4-openssl-dev libcurl       mail and HTTPS (version 7.81 or later)
	core          libunistring-dev     unistr.h      text width and line breaks (libunistring)
	core          libidn2-dev          libidn2       international domain names
	core          libsqlite3-dev       sqlite3       the block store and the server's database
	core          libjansson-dev       jansson       election definitions and reports in JSON
	core          libinih-dev          inih          reads configuration files
	core          libqrencode-dev      libqrencode   QR codes on slips, cards and pages
	core          libpango1.0-dev      pangocairo    lays out PDF documents in every script
	core          libzip-dev           libzip        unpacks spreadsheets
	core          libicu-dev           icu-i18n      sorts the register in the language's own order
	core          libexpat1-dev        expat         reads the XML in spreadsheets
	core          libgmime-3.0-dev     gmime-3.0     composes mail, and parses bounces
	server        libedit-dev          libedit       line editing at meetings
	server        libyaml-dev          yaml-0.1      reads lists of GitHub users from Elekto
	server        libjpeg-dev          libjpeg       reads and writes photographs (libjpeg-turbo)
	server        libpng-dev           libpng        reads and writes logos
	server        libexif-dev          libexif       finds which way up a photograph is
	server        libmicrohttpd-dev    libmicrohttpd serves the web pages
	kalpis-signin libcjose-dev         cjose         verifies the ID tokens of members who sign in
	kalpis-signin libssl-dev           libcrypto     reads the server's private key for signing in
	voter-voice   libespeak-ng-dev     espeak-ng     the kiosk's voice
	voter-voice   libasound2-dev       alsa          sound cards, and whether headphones are plugged in
	voter-voice   libsndfile1-dev      sndfile       recordings of names that the kiosk speaks
	voter-voice   libsonic-dev         sonic.h       changes the speed of recorded names
	voter-printer libcups2-dev         cups/cups.h   slips on the printers of CUPS
	unit          libcmocka-dev        cmocka        the unit test framework
"
OPTIONAL="kalpis-signin voter-voice voter-printer"
: "${CC:=gcc}" "${PKG_CONFIG:=pkg-config}" "${CPPFLAGS:=}"

# group, package, reason
packages() {
	cat <<-'END'
	core  gcc                the compiler
	core  libc6-dev          the C library's headers
	core  make               builds everything
	core  pkgconf            finds the libraries
	core  gettext            compiles the translations
	fonts fonts-noto-core    fonts for PDF documents
	fonts fonts-noto-mono    the font for codes and fingerprints
	short fonts-noto-cjk     Chinese names in reports and letters
	short fonts-noto-color-emoji emoji in reports and letters
	short binutils           readelf: what is really in the binaries
	unit  xz-utils           unpacks the stored servers of earlier releases
	ct    valgrind           the constant-time check (make ct)
	short python3            the lint, the reference verifier, whole elections
	test  spin               searches the model of consensus
	short tmux               the full screen of the kiosk on a real terminal
	short python3-pyte       a terminal emulator, for the screens of kalpis try and watch
	short python3-pil        pictures of those screens
	short fonts-dejavu-core  the font of those pictures
	short procps             pgrep, which finds the processes under test
	test  dpkg-dev           indexes an APT repository (test_apt_repository)
	test  gnupg              signs that repository
	short iproute2           nodes in network namespaces of their own
	test  nftables           simulates packet loss and network partitions
	test  wireguard-go       trustees on separate networks, joined by a VPN
	test  wireguard-tools    configures that VPN
	test  groff-base         the manual pages, read for faults
	short poppler-utils      papers turned into text and pictures
	test  tesseract-ocr      reads the ballot papers of a paper record
	short zbar-tools         reads the QR codes in documents
	test  cups-daemon        CUPS itself, for slips on its printers
	short belenios-tool      tests interoperability with Belenios
	test  clang-tidy         mistakes in new C
	test  flake8             mistakes in new Python
	test  mypy               the types of Python that ships
	short clang              compiles the pages' WebAssembly
	page  clang              compiles the pages' WebAssembly
	short lld                links the pages' WebAssembly
	short zopfli             compresses the result page's verifier
	page  lld                links the pages' WebAssembly
	page  zopfli             compresses the result page's verifier
	short chromium           tests the pages in a browser
	test  wabt               instruments the voting page's WebAssembly (test_prover_trace)
	short curl               tests the address of a meeting with phones
	short openssl            makes and reads certificates for browsers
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
	short openssh-client     makes the backup key that a server shows during setup
	short rsync              copies the backup of a stored online election
	short python3-aiosmtpd   mail servers on loopback
	test  python3-hypothesis draws the elections of the lifecycle test
	short python3-yaml       reads the description of the server's API
	short caddy              gives the console and its elections their host names (test_console)
	full  python3-venv       installs Schemathesis, which fuzzes the server's API
	short tzdata             times that daylight saving skips (test_online)
	remote rsync             copies the backups of full_online_upgrade
	remote openssh-server    receives the backups of full_online_upgrade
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
	bare  debootstrap        makes a minimal Debian, in which packages are built or tested
	try   systemd-container  boots a minimal Debian (full_online_upgrade)
	full  libreoffice-calc-nogui opens the result's workbook (full_spreadsheet)
	full  default-jre-headless runs Keycloak (full_sign_in_keycloak)
	full  buildah            builds and runs the container image (full_container)
	full  apache2-bin        a reverse proxy, without its service (full_server_proxies)
	full  dovecot-imapd      the mailbox for bounces (full_bounces)
	full  dovecot-submissiond a mail server that wants OAuth (full_oauth)
	full  maven              downloads Keycloak
	qemu  qemu-system-x86    boots the packages and the image
	qemu  ovmf               Secure Boot with Microsoft's keys (full_image)
	qemu  ntfs-3g            makes a drive that Windows has not ejected (full_image)
	qemu  dnsmasq-base       the hall's router (full_image)
	image mmdebstrap         installs Debian into the bootable image
	image dpkg-dev           reads the version and date of the release
	image squashfs-tools     compresses the image's system
	image dosfstools         formats its EFI partition
	image binutils           assembles its message for a legacy BIOS
	image mtools             copies files into that partition
	image fdisk              writes its partition table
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
	format clang-format      formats C
	site  mkdocs             builds the manual's website
	site  mkdocs-material    its theme and search
	site  python3-pymdownx   its code blocks and diagrams
	site  mandoc             converts the manual pages
	cross gcc-aarch64-linux-gnu compiles for 64-bit Arm (full_aarch64)
	cross libc6-dev-arm64-cross its C library
	cross qemu-user          runs those programs
	release python3          packs the Python verifier into one file
	END
	is_ubuntu || echo "test firefox-esr tests the pages in a second browser"
	is_ubuntu || echo "short chromium-headless-shell makes the browser tests faster"
	# Debian 12 has these names in tzdata.
	if dpkg --compare-versions "$(dpkg-query -W -f='${Version}' base-files 2>/dev/null)" ge 13 2>/dev/null; then
		for group in online short web; do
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
		for group in short page site; do
			echo "$group nodejs builds and tests the pages"
			echo "$group npm installs the pages' build tools"
		done
	fi
	echo "web nodejs runs the simulated voters"
}

contains() {   # words, word
	case " $1 " in *" $2 "*) ;; *) return 1 ;; esac
}

# Prints the rows of the chosen groups as: group, package, probe, reason. The probe is a library's
# name as in LIBRARIES, bin/PROGRAM, or "-" if only dpkg can tell whether the package is there.
chosen_rows() {
	{
		packages | while read -r group name reason; do
			case $name in
			gcc) probe=bin/${CC%% *} ;;
			pkgconf) probe=bin/${PKG_CONFIG%% *} ;;
			gettext) probe=bin/msgfmt ;;
			poppler-utils) probe=bin/pdftotext ;;
			nodejs) probe=bin/node ;;
			make | python3 | clang-format) probe=bin/$name ;;
			libc6-dev) probe=stdio.h ;;
			*) probe=- ;;
			esac
			echo "$group $name $probe $reason"
		done
		echo "$LIBRARIES"
	} | while read -r group name rest; do
		[ -n "$group" ] && ! contains "${seen:-}" "$name" || continue
		contains "$groups" "$group" || contains "$groups" all || continue
		seen="${seen:-} $name"
		echo "$group $name $rest"
	done
}

# Prints a header's path, or fails. The headers that it includes need not be found.
find_header() {
	# shellcheck disable=SC2086
	rule=$(echo "#include <$1>" | $CC $CPPFLAGS -M -MG -x c - 2>/dev/null) || return 1
	for path in $rule; do
		case $path in */"$1") echo "$path" && return ;; esac
	done
	return 1
}

is_found() {   # probe
	case $1 in
	-) return 1 ;;
	bin/*) command -v "${1#bin/}" ;;
	decaf/*) find_header "$1" || find_header decaf.h ;;
	*.h) find_header "$1" ;;
	libcurl) $PKG_CONFIG --exists "libcurl >= 7.81" ;;
	*) $PKG_CONFIG --exists "$1" ;;
	esac >/dev/null 2>&1
}

left_out() {
	echo "$LIBRARIES" | while read -r group _ probe _; do
		! contains "$OPTIONAL" "$group" || is_found "$probe" || echo "$group:$probe"
	done
}

# Prints the folders that pkg-config gives for the installed libraries, each once.
folders() {   # pkg-config's option
	names=$(echo "$LIBRARIES" | while read -r _ _ probe _; do
		case $probe in *.h) ;; *) echo "$probe" ;; esac
	done)
	# shellcheck disable=SC2086
	options=$($PKG_CONFIG "$1" $names || for name in $names; do $PKG_CONFIG "$1" "$name" || :; done)
	seen=""
	for option in $options; do
		contains "$seen" "$option" || case $option in -[IL]*) echo "${option#-?}" ;; esac
		seen="$seen $option"
	done
} 2>/dev/null

# With -isystem, third-party headers cause no warnings.
cppflags() {
	header=$(find_header decaf/decaf.h) || :
	for folder in ${header%/*} $(folders --cflags-only-I); do echo "-isystem $folder"; done
}

# pkg-config omits the system's own folders. Programs must find the others at run time too.
ldflags() {
	for folder in $(folders --libs-only-L); do
		case $folder in /usr/lib* | /lib*) echo "-L$folder" ;; *) echo "-L$folder -Wl,-rpath,$folder" ;; esac
	done
}

# Fails if a required program or library cannot be found, and names each.
probe_all() {
	reasons="" unknown=""
	while read -r group name probe reason; do
		if [ "$probe" = - ]; then
			unknown="$unknown $name"
		elif [ -n "$name" ] && ! contains "$OPTIONAL" "$group" && ! is_found "$probe"; then
			reasons="$reasons$(printf '\n  %-14s %s' "${probe#bin/}" "$reason")"
		fi
	done <<-END
	$(chosen_rows)
	END
	[ -z "$unknown" ] || [ "$action" = probe ] ||
		echo "Without apt, Kalpis cannot check for these (by their Debian names):$unknown" >&2
	[ -n "$reasons" ] || return 0
	echo "Kalpis cannot find these programs, headers or libraries (by pkg-config name):$reasons" >&2
	echo "Next: install them with their development files, or set PKG_CONFIG_PATH, CPPFLAGS and" >&2
	echo "LDFLAGS. See docs/develop/building.md." >&2
	return 1
}

# Ends without installing. That is no failure if only optional libraries are missing.
give_up() {   # exit code, why
	[ -n "$is_required" ] || exit 0
	echo "$2  Next, as root: apt-get install$missing" >&2
	exit "$1"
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

action=${1:?install, check, probe, list, left-out, cppflags or ldflags}
shift
groups=$*
! contains "$groups" build || groups="$groups core server fonts $OPTIONAL"
! contains "$groups" full || groups="$groups image qemu"
! contains "$groups" try || groups="$groups bare"
! contains "$groups" test || groups="$groups short"
! contains "$groups" short || groups="$groups unit ct"
! contains "$groups" fuzz || groups="$groups unit"
case $action in
left-out) left_out; exit ;;
cppflags | ldflags) "$action"; exit ;;
probe) probe_all; exit ;;
list) chosen_rows | while read -r _ name _; do echo "$name"; done; exit ;;
esac
if ! command -v apt-get >/dev/null || ! command -v dpkg-query >/dev/null; then
	probe_all
	exit
fi
if [ "$action" = install ]; then
	exec 9<"$0"
	! command -v flock >/dev/null || flock 9   # make may want two groups at once, and apt serves one
	case " $* " in *" test "* | *" all "*) mention_firefox ;; esac
fi

missing="" reasons="" is_required=""
known=$(dpkg-query -W -f=' ${Package}=${Status}' 2>/dev/null) || :
while read -r group name probe reason; do
	case $known in *" $name=install ok installed"*) continue ;; esac
	[ -n "$name" ] || continue
	# A copy from elsewhere will do, except for building Debian packages.
	contains "$groups" deb || ! is_found "$probe" || continue
	if contains "$OPTIONAL" "$group"; then reason="optional: $reason"; else is_required=1; fi
	missing="$missing $name"
	reasons="$reasons$(printf '\n  %-20s %s' "$name" "$reason")"
done <<END
$(chosen_rows)
END
[ -n "$missing" ] || exit 0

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
	*) give_up 1 "No package was installed." ;;
	esac
fi
run=""
if [ "$(id -u)" != 0 ]; then
	command -v sudo >/dev/null || give_up 77 "Installing needs root, and there is no sudo."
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
