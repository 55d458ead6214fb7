#!/bin/sh
# Regenerates docs/layout.png. Set CHROMIUM if the browser has another name.
set -eu
cd "$(dirname "$0")/../.."
tmp=$(mktemp -d)
trap 'rm -rf "$tmp"' EXIT

go run ./cmd/kgen-inspect docs -schemas embedded:kafka -out "$tmp/site"
# Crop the page to the bytes and fields of the request.
echo 'header, h2, .facts, .note, .example + .example, .message, .status, .tree span { display: none }' >>"$tmp/site/style.css"

set -- --headless --disable-gpu --disable-quic --no-first-run --disable-background-networking \
	--disable-component-update --disable-sync --user-data-dir="$tmp/profile"
if [ "$(id -u)" = 0 ]; then
	set -- "$@" --no-sandbox # Chromium does not start as root otherwise
fi
"${CHROMIUM:-chromium}" "$@" --hide-scrollbars --disable-lcd-text --window-size=760,830 \
	--screenshot="$PWD/docs/layout.png" "file://$tmp/site/DeleteRecords.html"
