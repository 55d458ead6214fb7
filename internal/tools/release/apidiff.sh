#!/usr/bin/env bash
# Compares the exported API in the working tree with that of the last release, and fails if it
# has an incompatible change whose name is not in the lines that docs/upgrading.md has gained since.
# make apidiff runs this script; its arguments are the command that starts apidiff.
set -euo pipefail
cd "$(dirname "$0")/../../.."
apidiff=("$@")

# make releasecheck runs on the commit that has the new tag.
tags=$(git tag --merged HEAD --no-contains HEAD --sort=version:refname)
last=$(grep -xE 'v[0-9.]+' <<<"$tags" | tail -n 1 || true) # not a release candidate
if [ "$(git rev-parse --is-shallow-repository)" = true ]; then
	echo "apidiff: a shallow clone can lack the last release; run: git fetch --unshallow --tags" >&2
	exit 2
elif [ -z "$last" ]; then
	echo "apidiff: there is no earlier release to compare with"
	exit 0
fi

work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
mkdir "$work/released"
git archive "$last" | tar -x -C "$work/released"

# quietly shows what a command says on standard error only if it fails. Apidiff lists each internal package there.
quietly() {
	"$@" 2>"$work/stderr" || { cat "$work/stderr" >&2 && exit 2; }
}

module=$(awk '$1 == "module" { print $2 }' go.mod)
(cd "$work/released" && quietly "${apidiff[@]}" -m -w "$work/api" "$module")
quietly "${apidiff[@]}" -m -incompatible "$work/api" "$module" >"$work/changes"
git diff --no-color --no-ext-diff "$last" -- docs/upgrading.md | sed -n 's/^+//p' >"$work/steps"

# A change looks like "- ./kapi.(*Server).Serve: removed", or "- package MODULE/kenum: removed".
status=0
while read -r change; do
	path=${change%%: *}
	if [[ $path == */examples/* && $path != */examples/fakebroker* ]]; then
		continue # the other examples are for copying, not for importing
	fi
	if ! grep -qwF -e "${path##*[./ ]}" "$work/steps"; then
		echo "$change"
		status=1
	fi
done <"$work/changes"

if [ $status = 0 ]; then
	echo "apidiff: docs/upgrading.md names every incompatible change since $last"
else
	echo "apidiff: these changes break programs that use $last; undo them, or name each in an upgrade step in docs/upgrading.md" >&2
fi
exit $status
