# The scripts beside this one source it from the top of the tree. It sets up Go's flags and a temporary directory $bin, whose programs
# come first in PATH, and defines the functions that they share.

source .ci/needs.sh

step() { printf '\n== %s (after %d s)\n' "$*" "$SECONDS"; }

# What was built in one clone serves all, and it compiles and links faster without DWARF.
export GOFLAGS="$(go env GOFLAGS) -trimpath -gcflags=all=-dwarf=false -ldflags=-w"
export CGO_ENABLED=0      # as releases are built, so that all steps but race share one build
export NO_COLOR=1         # what vitest prints is read in a file
test_tags=faults,scripted # both change node/host, which is compiled once for the two
bin=$(mktemp -d)
trap 'rm -rf "$bin"' EXIT
export PATH="$bin:$PATH:/usr/sbin" # Debian has servers there, outside an ordinary user's PATH

# browsers runs tests of the browser client in real browsers, all or those named; screenshots of faults and the cluster's log stay in a folder that it names.
browsers() {
  export TEAHOUSE_ARTEFACTS=${TEAHOUSE_ARTEFACTS:-$(mktemp -d "${TMPDIR:-/tmp}/teahouse-browser-XXXXXX")}
  echo "screenshots: $TEAHOUSE_ARTEFACTS"
  if [ -z "${TEAHOUSE_LOCAL-}" ]; then # otherwise each cluster links its own
    export TEAHOUSE_LOCAL=$bin/scripted/local
    go build -tags "$test_tags" -o "$TEAHOUSE_LOCAL" ./deploy/local || return
  fi
  (cd gateway/web && npx vitest run --config test/browser/vitest.config.ts "$@")
}

# SQLite's translated C code is not instrumented: that is slow, and only one connection at a time uses its memory.
# The race detector needs cgo, with which Pebble would replace the zstd of releases by a C library.
race_flags=(-race -tags pebblegozstd '-gcflags=github.com/ncruces/go-sqlite3-wasm/...=-race=false -d=checkptr=0 -dwarf=false')
