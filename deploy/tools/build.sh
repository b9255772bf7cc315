#!/usr/bin/env bash
# Builds the programs into bin/: teahouse-node, teahouse-gateway, teahouse-bench and
# teahouse-local. They need no C library, contain no local paths, and record their Git
# revision. Arguments are passed to go build: bash deploy/tools/build.sh -tags faults
set -euo pipefail
cd "$(dirname "$0")/../.."
for program in node gateway bench deploy/local; do
  CGO_ENABLED=0 go build -trimpath -buildvcs=auto "$@" -o "bin/teahouse-${program##*/}" "./$program"
done
ls bin/teahouse-*
