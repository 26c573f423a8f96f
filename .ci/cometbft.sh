#!/bin/sh
# cometbft.sh FOLDER: builds CometBFT (docs/spec/engines.md) into FOLDER, which is an absolute path,
# unless it is installed already. Debian has no package for it.
set -eu
GOBIN=${1:?a folder}
export GOBIN PATH="$PATH:$GOBIN:${HOME:-/root}/go/bin:/usr/local/go/bin"
! command -v cometbft || exit 0

case $(go env GOVERSION 2>/dev/null) in
"" | go1.[0-9] | go1.[0-9].* | go1.1[0-9]* | go1.2[01]*)
	echo "Building CometBFT needs Go 1.22.11 or later.  Next: install it from https://go.dev/dl/" >&2
	exit 69
	;;
esac
echo "Building CometBFT into $GOBIN. This takes a few minutes."
for _ in 1 2 3; do   # downloads can fail
	! go install github.com/cometbft/cometbft/cmd/cometbft@v0.38.25 || exit 0
	sleep 5
done
exit 69
