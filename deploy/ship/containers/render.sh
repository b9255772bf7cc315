#!/usr/bin/env bash
# Checks the Helm chart, the kustomize overlays and the Compose files without an engine: bash deploy/ship/containers/render.sh
# It needs helm, kubectl, docker-compose and jq in PATH, and contacts no cluster. run.sh runs the same files in real containers.
set -Eeuo pipefail
cd "$(dirname "$0")/../../.."
source deploy/ship/containers/checks.sh
chart=deploy/helm/teahouse
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
trap 'echo "failed: ${BASH_SOURCE[0]##*/}:$LINENO: $BASH_COMMAND" >&2' ERR
export KUBECONFIG=$work/none

# normalized prints the objects of standard input, without the admission policy, in the order and form of kustomize.
normalized() {
  cat >"$work/objects.yaml"
  echo 'resources: [objects.yaml]' >"$work/kustomization.yaml"
  kubectl kustomize "$work" | awk 'BEGIN { RS = ORS = "\n---\n" } !/kind: ValidatingAdmissionPolicy/'
}

# as_json prints the objects of standard input as JSON values.
as_json() { kubectl label --local -f - -o json checked=yes; }

check_overlays() {
  local pair overlay
  for pair in base:service.port=7700 tls:service.port=443,tls.secret=play-tls; do
    overlay=deploy/k8s/${pair%%:*}
    helm template teahouse $chart --set "${pair#*:}" | normalized >"$work/chart.yaml" || fail "$chart does not render; Helm's error is above"
    kubectl kustomize "$overlay" | normalized | diff -U8 --label $chart --label "$overlay" "$work/chart.yaml" - ||
      fail "$chart and $overlay must render the same objects; their difference is above"
  done
  prints teahouse-database kubectl kustomize deploy/k8s/demo

  # cluster-autoscaler removes no machine whose pods have an emptyDir on disk.
  kubectl kustomize deploy/k8s/base | as_json | jq -es '[.[] | .items[]? // . | .spec.template.spec.volumes[]?.emptyDir // empty | .medium] | unique == ["Memory"]' >/dev/null
}

# check_secrets compares the keys of the Secret that each pod can read with the README's table.
check_secrets() {
  helm template teahouse $chart --set tls.secret=play-tls | as_json | jq -rs '.[] | .items[]? // . | (.spec.jobTemplate // .).spec.template // empty
    | [.metadata.labels.app] + ([.spec.volumes[].secret | select(.secretName == "teahouse-keys") | (.items // [{key: "everything"}])[].key] | sort)
    | join(" ")' | sort | diff - <(cat <<END
teahouse-backup db.ca db.dsn issuer.pem registry.token
teahouse-gateway admin.token gateway.token operator-ca.crt operator.crt operator.key registry.token session.pub status.token tls.tickets
teahouse-node db.ca db.dsn gateway.token issuer.pem registry.token session.key session.pub status.token
teahouse-registry issuer.pem registry.token
END
  )
}

check_values() {
  local value
  helm lint --strict --quiet $chart
  helm template teahouse $chart -f deploy/ship/containers/everything.yaml --set nodes.serviceAnnotations.extra=x |
    as_json | jq -s '[.[] | .items[]? // .]' >"$work/everything.json"
  jq -e 'all(.metadata.labels.team == "games" and .kind != "NetworkPolicy")
    and ([.[] | select(.kind == "Service" or .kind == "ServiceAccount") | .metadata.annotations | length] == [1, 1, 1, 1])
    and any(.spec | .loadBalancerClass and .loadBalancerSourceRanges and .ports[0].nodePort == 30700)
    and ([.[].spec.template // empty] | length == 3 and all(
      (.metadata | .annotations and .labels.extra and .labels.team and .labels.app != "ignored")
      and (.spec | .serviceAccountName == "teahouse" and .imagePullSecrets and .nodeSelector and .tolerations and .affinity and .priorityClassName
        and .topologySpreadConstraints[0].topologyKey == "extra" and .securityContext.runAsUser == null and .volumes[-1].name == "extra"
        and (.containers | all(.imagePullPolicy == "Never" and .resources.limits.cpu and .securityContext.readOnlyRootFilesystem))
        and (.containers[0] | .command[-1] == "--log-level=debug" and .env[-1].name == "EXTRA" and .envFrom and .volumeMounts[-1].name == "extra"))))' "$work/everything.json" >/dev/null
  helm template teahouse $chart -s templates/backup.yaml --set 'nodes.flags={--archive,s3://b,--archive-after=1s,--db=file:x}' >"$work/chart.yaml"
  [ "$(sed -n 's/^ *- "/"/p' "$work/chart.yaml" | paste -sd' ')" = '"--archive" "s3://b" "--db=file:x"' ]
  prints 'release.*prometheus' helm template teahouse $chart --set monitor.enabled=true,monitor.labels.release=prometheus

  helm template teahouse $chart -f - <<<'{initResources: {}, nodes: {replicas: "3", expect: "3", scaleDownFrom: "0"}, service: {port: "7700"},
    gateways: {replicas: "2", extraEnv: null}, tls: null, monitor: null, registry: null}' | diff <(helm template teahouse $chart) -
  refused schema helm template teahouse $chart --set-string nodes.replicas=0
  for value in nodes.replica=5 nodes.replicas=0 node.replicas=5 image.tag=1 service.type=Ingress gateways.flags=--x; do
    refused schema helm template teahouse $chart --set "$value"
  done

  # Logins leave the cluster in plaintext only by choice.
  prints 'type: ClusterIP' helm template teahouse $chart -s templates/gateways.yaml
  for value in LoadBalancer NodePort; do
    refused 'in plaintext' helm template teahouse $chart --set service.type=$value
    prints "type: $value" helm template teahouse $chart --set service.type=$value,service.plaintext=true
  done
}

# autoscaled VALUES FLAGS... renders the chart with these values of nodes.autoscaling.
autoscaled() { helm template teahouse $chart --namespace games -f - "${@:2}" <<<"nodes: {autoscaling: {$1}}"; }

# autoscaler VALUES FILTER succeeds if a filter of jq is true for the autoscaler's spec.
autoscaler() { autoscaled "$1" -s templates/autoscaling.yaml | as_json | jq -e ".spec | $2" >/dev/null; }

check_autoscalers() {
  autoscaler 'mode: hpa' '[.minReplicas, .maxReplicas, .behavior[].stabilizationWindowSeconds] == [3, 9, 0, 0]
    and (.metrics[0].external | .target == {type: "AverageValue", averageValue: "1"} and .metric.selector.matchLabels == {namespace: "games"})'
  autoscaler 'mode: keda, prometheus: "http://prometheus:9090", maxReplicas: "10", metricLabels: {cluster: eu}, trigger: {metadata: {authModes: bearer}}' \
    '[.minReplicaCount, .maxReplicaCount, .advanced.horizontalPodAutoscalerConfig.behavior[].tolerance] == [3, 10, "0", "0"]
    and .triggers == [{type: "prometheus", metricType: "AverageValue", metadata: {serverAddress: "http://prometheus:9090", threshold: "1",
      query: "max(teahouse_nodes_wanted{cluster=\"eu\",namespace=\"games\"})", ignoreNullValues: "false", authModes: "bearer"}}]'

  # A pipeline that applies the rendered chart must not reset the count.
  autoscaled 'mode: hpa, maxReplicas: 20' -s templates/nodes.yaml >"$work/chart.yaml"
  prints '^--db-connections=7$' grep -oE -- '--db-connections=[0-9]+|^  replicas:' "$work/chart.yaml"
  refused '^$' grep '^  replicas:' "$work/chart.yaml"

  refused 'at least 3' autoscaled 'mode: hpa, minReplicas: 2'
  refused 'below minReplicas' autoscaled 'mode: hpa, minReplicas: 5, maxReplicas: 4'
  refused 'never start' autoscaled 'mode: hpa' --set nodes.expect=5
  refused 'needs Kubernetes 1.35' autoscaled 'mode: hpa, maxReplicas: 10' --kube-version v1.34.3-eks-1
  refused 'at least 148 database connections' autoscaled 'mode: hpa, maxReplicas: 37'
  refused 'needs nodes.autoscaling.prometheus' autoscaled 'mode: keda'
  refused schema autoscaled 'enabled: true'
  refused schema autoscaled 'mode: keda, prometheus: "prometheus:9090"'
}

# published FLAGS... prints the host addresses on which a Compose project publishes ports.
published() { docker-compose "$@" config --format json | jq -r '[.services[].ports[]?.host_ip] | unique | join(" ")'; }

check_compose() {
  local plain=(-f deploy/docker/compose.yaml) tls=(-f deploy/docker/compose.yaml -f deploy/docker/compose.tls.yaml)
  prints '^127\.0\.0\.1$' published "${plain[@]}"
  TLS_DIR=$work prints '^127\.0\.0\.1$' published "${tls[@]}"
  TLS_DIR= refused 'set TLS_DIR' published "${tls[@]}"
}

for check in overlays secrets values autoscalers compose; do
  "check_$check"
  echo "ok   $check"
done
