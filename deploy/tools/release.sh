#!/usr/bin/env bash
# Builds a release: bash deploy/tools/release.sh VERSION DIRECTORY [OS/ARCHITECTURE...]
# It writes an archive per platform (programs, libraries, manual, source without tests, licences), a CycloneDX SBOM
# (SBOM=no leaves it out) and checksums. The Windows archive has only the terminal client: the servers need Unix.
set -euo pipefail
[ $# -ge 2 ] || { sed -n '2,4s/^# //p' "$0"; exit 2; }
version=$1
mkdir -p "$2"
out=$(cd "$2" && pwd)
shift 2
cd "$(dirname "$0")/../.."
[ $# -gt 0 ] || set -- linux/amd64 linux/arm64 darwin/arm64 darwin/amd64 windows/amd64
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
export CGO_ENABLED=0

# licences PROGRAMS... prints the licence of each module that the programs link, once.
licences() {
  go list -deps -f '{{with .Module}}{{if not .Main}}{{.Path}}@{{.Version}} {{.Dir}}{{end}}{{end}}' "$@" | sort -u | while read -r module dir; do
    texts=$(find "$dir" -maxdepth 1 -type f \( -iname 'licen[sc]e*' -o -iname 'copying*' -o -iname 'notice*' \) | sort)
    [ -n "$texts" ] || { echo "$module has no licence" >&2; exit 1; }
    printf '\n==== %s\n\n' "$module"
    xargs -d '\n' cat <<<"$texts"
  done
}

# pack DIRECTORY NAME writes a tar.gz of DIRECTORY/NAME to stdout. The same source gives the same bytes.
pack() {
  tar -C "$1" --sort=name --owner=0 --group=0 --numeric-owner --mtime="$(git log -1 --format=%cI)" -c "$2" | gzip -n
}

# The files common to all platforms. They include the source, so an unpacked archive can replace a clone: a Go game can
# require it as a module, and the image builds from it.
mkdir "$work/shared" "$work/package"
{
  git ls-files -z . ':!*_test.go' ':!*.test.ts' ':!*/testdata/*' ':!gateway/web/test' ':!.ci' ':!.github' ':!deploy/local/internal/starter/templates'
  git ls-files -z deploy/local/internal/starter/templates
} | tar -c --null -T - | tar -x -C "$work/shared"
cp -R "$work/shared/gateway/web/kit/"{package.json,README.md,dist} "$work/package"
pack "$work" package >"$work/shared/teahouse-client-$(sed -n 's/^  "version": "\(.*\)",$/\1/p' "$work/package/package.json").tgz"

for platform; do
  export GOOS=${platform%/*} GOARCH=${platform#*/}
  name=teahouse-$version-$GOOS-$GOARCH
  cp -R "$work/shared" "$work/$name"
  programs=(node=./node gateway=./gateway bench=./bench local=./deploy/local)
  [ "$GOOS" != windows ] || programs=(play=./bench/games/play/terminal)
  for program in "${programs[@]}"; do
    go build -trimpath -ldflags "-s -w" -o "$work/$name/teahouse-${program%=*}$(go env GOEXE)" "${program#*=}"
  done
  licences "${programs[@]#*=}" >"$work/$name/LICENCES-OF-OTHERS"
  pack "$work" "$name" >"$out/$name.tar.gz"
  echo "$out/$name.tar.gz"
done
unset GOOS GOARCH

[ "${SBOM-}" = no ] || go run github.com/CycloneDX/cyclonedx-gomod/cmd/cyclonedx-gomod@v1.9.0 mod -licenses -json -output "$out/teahouse-$version-sbom.json" .
(cd "$out" && sha256sum teahouse-"$version"-*.tar.gz $([ "${SBOM-}" = no ] || echo "teahouse-$version-sbom.json") >"teahouse-$version-sha256.txt")
