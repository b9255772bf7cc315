#!/usr/bin/env bash
# Runs teahouse-node in the pod of the nightly backup, with a claim mounted at /data, and prints its output:
#
#   bash deploy/k8s/job.sh CLAIM ARGUMENT...
#
# The job runs once. It continues if this script is interrupted, and no other starts until it is deleted.
set -euo pipefail
claim=${1:?usage: job.sh CLAIM ARGUMENT...}
shift
kubectl get pvc "$claim" >/dev/null
arguments=$(printf '"%s",' "$@")
patch='{"spec": {"backoffLimit": 0, "template": {"spec": {
  "containers": [{"name": "backup", "args": ['${arguments%,}']}],
  "volumes": [{"name": "data", "persistentVolumeClaim": {"claimName": "'$claim'"}}]}}}}'
kubectl create job teahouse-job --from=cronjob/teahouse-backup --dry-run=client -o yaml |
  kubectl patch --local -f - -p "$patch" -o yaml | kubectl create -f -

ended=
until [[ $ended =~ Complete|Failed ]]; do
  sleep 1
  ended=$(kubectl get job teahouse-job -o 'jsonpath={.status.conditions[?(@.status=="True")].type}')
done
kubectl logs job/teahouse-job --all-containers || true
kubectl delete job teahouse-job --cascade=foreground
[[ $ended =~ Complete ]]
