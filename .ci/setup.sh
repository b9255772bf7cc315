# The scripts beside this one source it from the top of the tree. It sets up Go's flags and a temporary directory $bin, whose programs
# come first in PATH, and defines the functions that they share.

source .ci/needs.sh

step() { printf '\n== %s (after %d s)\n' "$*" "$SECONDS"; }

export GOFLAGS="$(go env GOFLAGS) -trimpath -ldflags=-w"        # what was built in one clone serves all, and links faster without DWARF
export CGO_ENABLED=0                                            # as releases are built, so that all steps but race share one build
export NO_COLOR=1                                               # what vitest prints is read in a file
bin=$(mktemp -d)
trap 'rm -rf "$bin"' EXIT
export PATH="$bin:$PATH:/usr/sbin" # Debian has servers there, outside an ordinary user's PATH

# browsers runs tests of the browser client in real browsers, all or those named; screenshots of faults and the cluster's log stay in a folder that it names.
browsers() {
  export TEAHOUSE_ARTEFACTS=${TEAHOUSE_ARTEFACTS:-$(mktemp -d "${TMPDIR:-/tmp}/teahouse-browser-XXXXXX")}
  echo "screenshots: $TEAHOUSE_ARTEFACTS"
  if [ -z "${TEAHOUSE_LOCAL-}" ]; then # otherwise each cluster links its own
    export TEAHOUSE_LOCAL=$bin/scripted/local
    go build -tags scripted -ldflags=-w -o "$TEAHOUSE_LOCAL" ./deploy/local || return
  fi
  (cd gateway/web && npx vitest run --config test/browser/vitest.config.ts "$@")
}

# SQLite's translated C code is not instrumented: that is slow, and only one connection at a time uses its memory.
race_flags=(-race '-gcflags=github.com/ncruces/go-sqlite3-wasm/...=-race=false -d=checkptr=0')

# targets lists the fuzz targets: folder and name.
targets() {
  git grep -n '^func Fuzz' -- '*_test.go' | sed -E 's#^(.*)/[^/]+:[0-9]+:func (Fuzz[A-Za-z0-9_]+).*#\1 \2#'
}

# pure lists the packages that DESIGN.md names as pure, where the race detector finds nothing. A test holds them to it.
pure() {
  sed -n '/^Pure packages/p' DESIGN.md | grep -oE '`[a-z/]+`' | tr -d '`' | sed 's#^#teahouse/#'
}
