#!/bin/sh
# completion.sh PROGRAM: generates a bash completion script from the program's --help.
set -eu
export LC_ALL=C
program=$1
name=${program##*/}
function=_$(printf %s "$name" | tr - _)

# "--wait=SECONDS" is offered as "--wait=", and no space follows.
options() { sed -nE 's/^ {2,6}(-[[:alnum:]], )? *(--[[:alnum:]-]+=?).*/\2/p' | paste -sd ' '; }
commands=$("$program" --help | sed -n -e 's/^  \([a-z][a-z-]*\) .*/\1/p' -e '/^  [a-z-]*, /s/,//gp')
usual=$("$program" --help | sed -nE "s/^  ([a-z][a-z-]*) .*(also without a command's name|\(the default).*/\1/p")

cat <<END
# bash completion for $name, made from its --help by completion.sh.
$function()
{
	local word=\${COMP_WORDS[COMP_CWORD]} offer=

	if [[ \$COMP_CWORD -eq 1 && \$word != -* ]]; then
		offer="$(echo $commands)"
	elif [[ \$word == -* ]]; then
		case \${COMP_WORDS[1]} in
END
for command in $commands; do
	pattern=$command
	[ "$command" != "$usual" ] || pattern="$command | -*"
	printf '\t\t%s) offer="%s" ;;\n' "$pattern" "$("$program" "$command" --help | options)"
done
cat <<END
		esac
	fi
	mapfile -t COMPREPLY < <(compgen -W "\$offer" -- "\$word")
	[[ \${COMPREPLY[0]-} != *= ]] || compopt -o nospace 2>/dev/null
}
complete -o default -F $function $name
END
