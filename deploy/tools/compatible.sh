#!/usr/bin/env bash
# Compares the working tree with the last release in deploy/RELEASES: bash deploy/tools/compatible.sh [CHECK...]
# It fails on a change that breaks a program that follows the user docs, a peer of that release, or stored data.
# The checks are proto, go, npm (with the worker libraries) and csharp (which needs the .NET 10 SDK); the default is all.
# Flags, HTTP routes, metric names and the release's Go programs are checked by the TestReleased… tests in deploy/systest.
set -euo pipefail
cd "$(dirname "$0")/../.."
[ $# -gt 0 ] || set -- proto go npm csharp

# All messages keep their wire format and JSON names, in whichever file they are. Clients compile the public files, so those also keep
# their generated code.
check_proto() {
  (cd "$work/release" && buf build --config deploy/tools/buf.yaml -o "$work/release.binpb") &&
    buf build --config deploy/tools/buf.yaml -o "$work/tree.binpb" &&
    buf_breaking WIRE_JSON &&
    buf_breaking FILE --path pkg/wire/wirepb --path pkg/gomoku/gomokupb --path pkg/mahjong/tablegame/mahjongpb
}

# buf_breaking RULES [FLAG...]
buf_breaking() {
  buf breaking "$work/tree.binpb" --against "$work/release.binpb" --config "{\"version\": \"v2\", \"breaking\": {\"use\": [\"$1\"]}}" "${@:2}"
}

check_go() {
  local module broken
  module=$(go list -m) &&
    (cd "$work/release" && apidiff -m -w "$work/release.api" "$module") &&
    apidiff -m -incompatible "$work/release.api" "$module" 2> >(grep -v '^Ignoring internal package' >&2) >"$work/changes" &&
    broken=$(awk -f deploy/tools/documented.awk deploy/tools/documented.txt "$work/changes") || return
  [ -z "$broken" ] || { printf 'These changes break names in deploy/tools/documented.txt:\n%s\n' "$broken"; return 1; }
}

check_npm() {
  { [ -d gateway/web/node_modules ] || npm ci --silent --prefix gateway/web; } &&
    (cd gateway/web && node kit/run.js tools/compatible/main.ts "$work/release")
}

check_csharp() {
  command -v dotnet >/dev/null || { echo "The C# check needs dotnet in PATH; name the other checks to leave it out."; return 1; }
  build_dotnet "$work/release/pkg/client/csharp/Teahouse.csproj" released &&
    build_dotnet pkg/client/csharp/Teahouse.csproj current &&
    build_dotnet deploy/tools/csharp-api/Api.csproj tool &&
    dotnet "$work/tool/Api.dll" "$work/released/Teahouse.dll" "$work/current/Teahouse.dll"
}

# build_dotnet PROJECT NAME builds into $work/NAME. It contacts no host, and leaves no process behind.
build_dotnet() {
  DOTNET_CLI_HOME=$work DOTNET_CLI_TELEMETRY_OPTOUT=1 DOTNET_NOLOGO=1 DOTNET_GENERATE_ASPNET_CERTIFICATE=0 DOTNET_ADD_GLOBAL_TOOLS_TO_PATH=0 \
    DOTNET_CLI_WORKLOAD_UPDATE_NOTIFY_DISABLE=true DOTNET_SKIP_WORKLOAD_INTEGRITY_CHECK=true \
    dotnet build "$1" -o "$work/$2" --artifacts-path "$work/$2.build" --source "$work" --disable-build-servers \
    -p:NuGetAudit=false -p:RunAnalyzers=false >"$work/$2.log" 2>&1 || { cat "$work/$2.log"; return 1; }
}

for check; do
  declare -F "check_$check" >/dev/null || { echo "compatible.sh: there is no check named $check" >&2; exit 2; }
done
read -r name commit < <(grep -v '^#' deploy/RELEASES | tail -n 1)
if ! git cat-file -e "$commit^{commit}" 2>/dev/null; then
  echo "SKIP: no git history that contains $commit, so compatibility with $name is not checked"
  exit 0
fi
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
if ! command -v apidiff >/dev/null || ! command -v buf >/dev/null; then
  go -C deploy/tools build -o "$work/bin/" tool
  PATH=$work/bin:$PATH
fi
mkdir "$work/release"
git archive "$commit" | tar -x -C "$work/release"

failed=()
for check; do
  "check_$check" || failed+=("$check")
done
if [ ${#failed[@]} -gt 0 ]; then
  echo "These checks against $name have failed: ${failed[*]}" >&2
  exit 1
fi
echo "Compatible with $name: $*"
