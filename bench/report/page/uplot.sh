#!/usr/bin/env bash
# Copies uPlot, the report's chart library, from its npm package into the directory uplot. The copy is committed,
# so that the bench tool builds offline. Usage: bash bench/report/page/uplot.sh
set -euo pipefail
cd "$(dirname "$0")"
version=1.6.32
integrity=sha512-KIMVnG68zvu5XXUbC4LQEPnhwOxBuLyW1AHtpm6IKTXImkbLgkMy+jabjLgSLMasNuGGzQm/ep3tOkyTxpiQIw==
dir=$(mktemp -d)
trap 'rm -rf "$dir"' EXIT
npm pack --silent --pack-destination "$dir" "uplot@$version" >/dev/null
[ "sha512-$(openssl dgst -sha512 -binary "$dir/uplot-$version.tgz" | base64 -w0)" = "$integrity" ] || { echo "uplot@$version is not what it was"; exit 1; }
tar -xzf "$dir/uplot-$version.tgz" -C "$dir"
cp "$dir/package/dist/uPlot.iife.min.js" "$dir/package/dist/uPlot.min.css" "$dir/package/LICENSE" uplot/
