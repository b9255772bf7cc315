#!/usr/bin/env bash
# Creates or updates the cluster's Secret, by default teahouse-keys, from the directory of "teahouse-local keygen":
#
#   bash deploy/k8s/secret.sh KEYS [SECRET]
#
# It takes the operator's certificate and every file in KEYS, except the root key and the nodes' join token, which no pod needs.
set -euo pipefail
keys=${1:?usage: secret.sh KEYS [SECRET]}
secret=${2:-teahouse-keys}

refuse() {
  echo "the Secret was not changed: $*" >&2
  exit 1
}

# A running cluster without an issuer may be of a release that rejects the issuer's certificates, and takes no join token.
is_current=$(kubectl get secret "$secret" --ignore-not-found -o 'go-template={{if index .data "operator.crt"}}yes{{else}}no{{end}}')
if [ "$is_current" = no ]; then
  levels=$(kubectl exec deploy/teahouse-gateway -c gateway -- teahouse-node admin --server 127.0.0.1:7710 --token-file /keys/operator/admin.token level) ||
    refuse "it is from an earlier release, whose cluster must run for the upgrade; for a new cluster, delete the Secret first"
  read -r _ level <<<"$levels"
  [ "$level" -ge 18 ] || refuse "the cluster is at level $level; roll out the new image with the earlier chart or manifests, and run: admin level raise"
fi

for file in issuer.pem gateway.token; do
  [ -f "$keys/$file" ] || refuse "$keys has no $file; run: teahouse-local issuer --dir $keys"
done
[ -f "$keys/admin.token" ] || refuse "$keys has no admin.token; run: teahouse-local keygen --dir $keys --if-missing --admin-token"

operator=$keys/certs/operator
files=("--from-file=operator.crt=$operator/tls.crt" "--from-file=operator.key=$operator/tls.key" "--from-file=operator-ca.crt=$operator/ca.crt")
for file in "$keys"/*; do
  case ${file##*/} in
  authority.pem | node.token) ;;
  *) [ -d "$file" ] || files+=("--from-file=$file") ;;
  esac
done
# Unlike a replacement, this keeps the keys that were added in another way, on which running pods may depend.
kubectl create secret generic "$secret" "${files[@]}" --dry-run=client -o yaml |
  kubectl apply --server-side --field-manager=teahouse-secret --force-conflicts -f -
