#!/usr/bin/env bash
# Gives the module a public import path, so that other modules can require it without a replace directive:
# bash deploy/tools/rehome.sh github.com/you/teahouse
# It edits files, regenerates the generated ones, and commits nothing. Names that players and operators see do not change.
set -euo pipefail
[[ ${1-} =~ ^[a-z0-9-]+(\.[a-z0-9-]+)+(/[A-Za-z0-9._-]+)*/teahouse$ ]] || { sed -n '2,4s/^# //p' "$0"; exit 2; }
cd "$(dirname "$0")/../.."
[ -z "$(git status --porcelain)" ] || { echo "the tree has changes: commit them first" >&2; exit 1; }
old=$(sed -n 's/^module //p' go.mod) new=$1
export old new
git ls-files -z '*.go' '*.mod' '*.proto' '*.yaml' '*.md' '*.sh' '*.browser.ts' | xargs -0 perl -pi -e '
  s{(?<![\w./-])\Q$ENV{old}\E(?=/(?:gateway|node|registry|pkg|bench|deploy)(?![\w-]))}{$ENV{new}}g;
  s{^((?:module|require|replace|\t)\s*)\Q$ENV{old}\E(?=\s)}{$1$ENV{new}} if $ARGV =~ /\.mod$/;
'
perl -pi -e 's{\bmodule=\Q$ENV{old}\E\b}{module=$ENV{new}}' deploy/tools/buf.gen.yaml
# These files join the module path and a directory at run time.
perl -pi -e 's{(?<![\w./-])\Q$ENV{old}\E(?=/[#"%])}{$ENV{new}}g' .ci/{setup.sh,run,long} deploy/systest/layout_test.go pkg/base/invocation/invocation.go
gofmt -w $(git ls-files '*.go')
bash deploy/tools/generate.sh
go vet ./...
echo "The module is $new now. Look at it with git diff, and run go test ./..."
