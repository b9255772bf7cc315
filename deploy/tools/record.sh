#!/usr/bin/env bash
# Records the demonstration that the README shows: bash deploy/tools/record.sh
# It starts its own cluster with simulated players, and needs an otherwise idle machine.
set -euo pipefail
cd "$(dirname "$0")/../.."
work=$(mktemp -d)
trap 'kill $(jobs -p) 2>/dev/null || true; wait; rm -rf "$work"' EXIT
[ -x gateway/web/node_modules/.bin/vite ] || (cd gateway/web && npm ci)
go build -o "$work/" ./deploy/local ./bench
"$work/local" --listen 127.0.0.1:0 --state "$work/state.json" >"$work/said" &
until dashboard=$(sed -n 's/^Dashboard: //p' "$work/said") && [ -n "$dashboard" ]; do
  kill -0 $! # fails if the cluster has exited
  sleep 0.2
done
"$work/bench" swarm --state "$work/state.json" --players 60 --duration 10m --pace 500ms >/dev/null 2>&1 &
sleep 5
(cd gateway/web && node kit/run.js tools/demonstration.ts "$dashboard" "$PWD/dashboard/demonstration.svg")
