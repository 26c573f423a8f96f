# snapshot FOLDER: copies the source tree, with uncommitted changes, into a new git repository that
# has one reproducible commit.
snapshot() {
	mkdir -p "$1" && git ls-files -co --exclude-standard -z |
		xargs -0 sh -c 'for f; do [ ! -e "$f" ] || printf "%s\0" "$f"; done' sh |
		tar -c --null -T - | tar -x --no-same-owner -C "$1" && commit_all "$1" "the tree"
}

commit_all() {   # folder, message: commits everything
	GIT_AUTHOR_DATE='1700000000 +0000' GIT_COMMITTER_DATE='1700000000 +0000' \
		GIT_CONFIG_GLOBAL=/dev/null bash -euc 'cd "$0" && git init -q && git add -A &&
			git -c user.name=test -c user.email=test@example.org commit -qm "$1"' "$1" "$2"
}
