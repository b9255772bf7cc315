#!/usr/bin/env bash
# Records logs of this build's highest level as those of a release: bash node/coordinator/state/testdata/record.sh NAME
set -euo pipefail
cd "$(dirname "$0")/.."
name=${1:?want the name of the release}
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
mkdir "$work/entries"
export TEAHOUSE_ENTRIES=$work/entries

sed 's/^func (s \*State) Apply(/func (s *State) unrecorded(/' state.go >"$work/state.go"
echo "{\"Replace\": {\"state.go\": \"$work/state.go\", \"recorder.go\": \"testdata/recorder.go\"}}" >"$work/overlay.json"
go test -count=1 -vet=off -overlay "$work/overlay.json" -run '^Test' -skip Released .
go test -count=1 -vet=off -overlay "$work/overlay.json" -run '^Test(Seeds|People)$' ../../../bench/chaos/simulate
go test -count=1 -vet=off -coverpkg ./... -run ReleasedLogs . -record-logs "$name"
