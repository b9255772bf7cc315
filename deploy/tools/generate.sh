#!/usr/bin/env bash
# Regenerates everything that derives from the .proto files, with the tools that this module pins:
# every *.pb.go, pkg/wire/PROTOCOL.md and the test vectors beside it, the C# client's error codes and reads, and
# the browser client's messages (which need npm). Run it from any directory:
# bash deploy/tools/generate.sh
set -euo pipefail
cd "$(dirname "$0")/../.."
bin=$(mktemp -d)
trap 'rm -rf "$bin"' EXIT
[ -n "${TEAHOUSE_STEP-}" ] || (cd deploy/tools && go build -o "$bin/" tool) # .ci/run has put them in PATH
export PATH="$bin:$PATH"
buf lint --config deploy/tools/buf.yaml
buf generate --config deploy/tools/buf.yaml --template deploy/tools/buf.gen.yaml
awk -f deploy/tools/method-names.awk pkg/wire/wirepb/*.proto | gofmt >pkg/wire/wirepb/names.pb.go
[ -x gateway/web/node_modules/.bin/protoc-gen-es ] || npm ci --prefix gateway/web
buf generate --config deploy/tools/buf.yaml --template deploy/tools/buf.web.yaml
(
  cd gateway/web/src/proto # the codes get their own file, so that a page can show them before it has loaded the messages
  echo "// The error codes, which a page can load without the messages. Written by deploy/tools/generate.sh."
  sed -n '/^export enum Code {/,/^}/p' pkg/wire/wirepb/envelope_pb.ts | grep -v '\*\|^$'
) >gateway/web/src/proto/code.ts
buf build --config deploy/tools/buf.yaml -o "$bin/protocol.binpb"
go run ./deploy/protocol --descriptors "$bin/protocol.binpb"
awk -f deploy/tools/csharp-codes.awk pkg/wire/wirepb/envelope.proto >pkg/client/csharp/Runtime/Code.cs
awk -f deploy/tools/reads.awk -v language=ts pkg/wire/wirepb/*.proto >gateway/web/src/proto/reads.ts
awk -f deploy/tools/reads.awk -v language=cs pkg/wire/wirepb/*.proto >pkg/client/csharp/Runtime/Engine/Reads.cs
