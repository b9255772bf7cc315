#!/usr/bin/env bash
# Checks the report of `apidiff -m` against an allow file: bash deploy/tools/go-api.sh ALLOW <REPORT
# It fails on an incompatible change or a new exported name that the file does not list, and prints the lines to add.
# Run it at the top of the module.
set -euo pipefail
allow=$1
status=0

declare -A allowed
while IFS= read -r line || [ -n "$line" ]; do
  [[ $line =~ ^[[:space:]]*(#|$) ]] && continue
  if [[ ! $line =~ \#\ *REASON\ *$ && $line =~ ^(package|name|change)\ +([^#]*[^# ])\ +#\ *[^\ ] ]]; then
    allowed["${BASH_REMATCH[1]} ${BASH_REMATCH[2]}"]=1
  else
    echo "$allow: want package, name or change, its subject, and a reason after \" # \": $line"
    status=1
  fi
done <"$allow"

# exempt DIRECTORY NAME succeeds if a new name needs no line of its own. NAME is empty for a new package.
exempt() {
  [ -z "${allowed["package $1"]-}" ] || return 0
  [[ $1 != */node_modules/* ]] || return 0 # an npm package may bring Go files
  local packages
  packages=$(grep -hs --exclude '*_test.go' '^package ' "$1"/*.go | sort -u)
  [[ -d $1 && $packages =~ ^(package main)?$ ]] && return 0 # programs and tests cannot be imported
  # Generated names follow from a .proto file, which buf checks. A new package of them can be internal.
  [ -n "$2" ] && grep -qsE "(^|[[:space:]])${2##*.}[[:space:](]" "$1"/*.pb.go
}

changes=() names=() section=
while IFS= read -r line; do
  case $section/$line in
  */'Incompatible changes:') section=incompatible ;;
  */'Compatible changes:') section=compatible ;;
  compatible/'- '*': added')
    name=${line#- }
    name=${name%: added}
    name=${name/#package teahouse/.}
    name=${name#./}
    name=${name//[(*)]/}
    directory=${name%%.*}
    [ -n "${allowed["name $name"]-}" ] || exempt "$directory" "${name#"$directory"}" || names+=("$name")
    ;;
  compatible/'- '*) ;;
  *) [ -n "${allowed["change ${line#- }"]-}" ] || changes+=("${line#- }") ;;
  esac
done

if [ ${#changes[@]} -gt 0 ]; then
  echo "Incompatible changes of the Go API. Undo them. If one breaks no program, add its line to $allow, with the reason:"
  printf 'change %s # REASON\n' "${changes[@]}"
  status=1
fi
if [ ${#names[@]} -gt 0 ]; then
  echo "New exported names, which every later release would have to keep. Unexport them or move them to an internal package."
  echo "If that is impossible, add these lines to $allow, each with its reason:"
  printf 'name %s # REASON\n' "${names[@]}" | sort -u
  status=1
fi
exit "$status"
