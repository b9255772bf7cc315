# The scenarios for Kubernetes. They share one installation of the chart, which each leaves healthy and with three nodes, or removes.

chart=deploy/helm/teahouse
installed=

kubernetes_guide() { guide deploy/k8s/README.md "$@"; }
upgrade() { helm upgrade teahouse $chart -f ~/teahouse-values.yaml "$@"; }
service_address() { kubectl get service "$1" -o 'jsonpath={.spec.clusterIP}'; }
pod() { kubectl get pod "teahouse-node-$1" -o "jsonpath={$2}"; }
members() { admin members --json | jq -r '[.[].name] | sort | join(" ")'; }
has_nodes() { prints "^$1\$" kubectl get statefulset teahouse-node -o 'jsonpath={.spec.replicas}'; }
pod_is_ready() { prints True pod "$1" '.status.conditions[?(@.type=="Ready")].status'; }

# settle waits for all rollouts and for the old gateways to exit, and points the swarm at the Service.
settle() {
  local workload
  for workload in statefulset/teahouse-node deploy/teahouse-{registry,gateway}; do kubectl rollout status "$workload"; done
  await prints '^2$' count_pods app=teahouse-gateway
  target=(--addr "$(service_address teahouse):7700" --db "mysql:teahouse:$(cat "$keys/db.password")@tcp($(service_address teahouse-database):3306)/teahouse?ssl-mode=REQUIRED")
  await curl -fsS -m 5 "http://$(service_address teahouse):7700/livez"
}

count_pods() { kubectl get pods -l "$1" -o name | wc -l; }

prepare_installation() {
  stand_in golang
  once start_kubernetes
  kubernetes_guide Install 1
  kubernetes_guide Install 2
}

install_chart() {
  [ -z "$installed" ] || return 0
  prepare_installation
  kubernetes_guide "With Helm"
  installed=yes
  settle
  kubernetes_guide Administration
}

uninstall_chart() {
  [ -n "$installed" ] || return 0
  kubernetes_guide Uninstall 1
  kubernetes_guide Uninstall 3
  kubectl delete pvc teahouse-backup
  installed=
  await prints '^0$' count_pods app
  prints '^\[\]$' kubectl get statefulsets,deployments,pvc,secrets -o 'jsonpath={.items}'
}

# check_keys reads every volume of the gateways' pods on the machine, and looks for the secrets that they must not have.
check_keys() {
  local pod secret
  prints '^false$' jq '.data | has("authority.pem") or has("node.token")' <(kubectl get secret teahouse-keys -o json)
  for pod in $(kubectl get pods -l app=teahouse-gateway -o 'jsonpath={.items[*].metadata.uid}'); do
    grep -rqF "$(cat "$keys/gateway.token")" "$box/kubelet/pods/$pod/volumes"
    for secret in "$(cat "$keys/db.password")" "$(cat "$keys/node.token")" $(sed -n '/BEGIN PRIVATE KEY/ { n; p }' "$keys"/{authority.pem,issuer.pem,session.key}); do
      refused '^$' grep -rlF -- "$secret" "$box/kubelet/pods/$pod/volumes"
    done
  done
}

# admin_and_log makes a gateway use the operator's certificate, and prints its log.
admin_and_log() { admin health; kubectl logs deploy/teahouse-gateway; }

scenario_manifests() { # an API server accepts the manifests and the chart under the restricted Pod Security Standard
  local values
  once start_control_plane
  kubectl create namespace restricted
  kubectl label namespace restricted pod-security.kubernetes.io/warn=restricted
  local validate=(kubectl create --namespace restricted --dry-run=server --validate=strict --warnings-as-errors)

  # render.sh checks that the first two equal the kustomize overlays.
  for values in service.port=7700 service.port=443,tls.secret=play-tls nodes.autoscaling.mode=hpa,nodes.autoscaling.maxReplicas=12; do
    helm template teahouse $chart --set "$values" | "${validate[@]}" -f -
  done
  helm template teahouse $chart -f deploy/ship/containers/everything.yaml | "${validate[@]}" -f -
  "${validate[@]}" -f deploy/k8s/backup-volume.yaml

  # A Secret of an earlier release has no ticket keys, and must not block an upgrade.
  kubectl create secret generic teahouse-keys --namespace restricted --from-literal={issuer.pem,gateway.token,operator.crt,admin.token}=x
  helm template teahouse $chart --namespace restricted --dry-run=server --set tls.secret=play-tls,nodes.autoscaling.mode=hpa,nodes.replicas=7 >"$box/chart.yaml"
  prints '^1$' grep -cE -- '--tls-(only|tickets)' "$box/chart.yaml"
  grep -qx '  replicas: 7' "$box/chart.yaml" # the count of a new installation
  helm template teahouse $chart --namespace restricted --dry-run=server --set nodes.autoscaling.mode=hpa -s templates/nodes.yaml >"$box/chart.yaml"
  refused '^$' grep '^  replicas:' "$box/chart.yaml" # a rollback to the first revision must leave it to the autoscaler
}

scenario_chart() { # the guide with Helm, under a quota, a deleted pod, and a backup
  install_chart
  check_admin
  refused 'names no image' helm upgrade teahouse $chart --set gateways.replicas=3
  refused 'fewer than three' upgrade --set nodes.replicas=2
  check_keys
  prints '^0 0$' kubectl get pods -l app=teahouse-gateway -o 'jsonpath={.items[*].status.containerStatuses[0].restartCount}' # they waited to join

  start_swarm "$connected"
  kubernetes_guide "Certificates of the processes"
  kubectl delete pod teahouse-node-1
  await pod_is_ready 1
  audit
  # The new pod has a new address, and no DNS cache stands between it and its peers.
  prints "link=$(pod 1 .status.podIP):7701" kubectl logs teahouse-node-1 -c node
  back_up_bucket
  await prints 'certificate reloaded.*operator' admin_and_log
  uninstall_chart
}

scenario_upgrade() { # from the chart and image of the last release
  uninstall_chart
  once start_kubernetes
  image_golang "$input/previous-bin"
  docker tag golang:1.27 "$(grep -om1 'golang:[0-9.]*' ../previous/deploy/docker/Dockerfile)"
  (cd ../previous && docker build -f deploy/docker/Dockerfile -t registry.example.com/teahouse:0 .)
  docker push registry.example.com/teahouse:0
  image_golang
  guide ../previous/deploy/k8s/README.md Install 2
  kubectl apply -f deploy/k8s/demo/stores.yaml
  helm install teahouse ../previous/$chart --set image=registry.example.com/teahouse:0,nodes.replicas=3 \
    --set nodes.resources.requests.cpu=200m,gateways.resources.requests.cpu=100m
  installed=yes
  settle
  helm get values teahouse -o yaml >~/teahouse-values.yaml
  kubernetes_guide Update 1

  start_swarm
  refused 'From 0.10.0' upgrade --set "image=$image"
  cd ../previous
  guide deploy/k8s/README.md Update 2
  cd "$OLDPWD"
  settle
  kubernetes_guide Administration
  refused 'admin level raise' bash deploy/k8s/secret.sh "$keys"
  kubernetes_guide "From 0.10.0" 1
  helm upgrade teahouse $chart --reuse-values --dry-run=server >/dev/null
  kubectl delete pod teahouse-node-1 # the earlier chart's pods still start with the extended Secret
  await pod_is_ready 1
  kubernetes_guide "From 0.10.0" 2
  settle
  audit
  check_keys
  await admin health
  prints "^($image ?){6}\$" kubectl get pods -l 'app in (teahouse-node, teahouse-gateway, teahouse-registry)' -o 'jsonpath={.items[*].spec.containers[0].image}'
  prints '^0 0 0$' kubectl get pods -l app=teahouse-node -o 'jsonpath={.items[*].status.containerStatuses[0].restartCount}'
}

scenario_volume() { # a node loses its volume
  local before
  install_chart
  before=$(kubectl get pvc data-teahouse-node-1 -o 'jsonpath={.spec.volumeName}')
  start_swarm "$connected"
  kubectl delete pvc data-teahouse-node-1 --wait=false
  kubectl delete pod teahouse-node-1
  await pod_is_ready 1
  await admin check teahouse-node-0 # the new disk has its replicas
  audit
  [ "$(kubectl get pvc data-teahouse-node-1 -o 'jsonpath={.spec.volumeName}')" != "$before" ]
}

scenario_limits() { # a rolling restart into a memory limit and settings from a Secret
  local metrics
  install_chart
  kubectl create secret generic settings --from-literal=TEAHOUSE_LOG_FORMAT=json
  start_swarm "$connected"
  upgrade --set nodes.resources.requests.memory=256Mi,nodes.resources.limits.memory=320Mi \
    --set-json 'nodes.extraEnvFrom=[{"secretRef": {"name": "settings", "optional": true}}]'
  settle
  audit
  prints '^\{.*"listening"' kubectl logs teahouse-node-0 -c node
  metrics=$(curl -fsS -H "Authorization: Bearer $(cat "$keys/status.token")" "http://$(pod 0 .status.podIP):7780/metrics")
  # 80 % of the limit is 256 MiB.
  awk '$1 == "go_gc_gomemlimit_bytes" { print; mib = $2 / 2 ^ 20 } END { exit !(mib > 255 && mib < 257) }' <<<"$metrics"
  prints '^0 0 0$' kubectl get pods -l app=teahouse-node -o 'jsonpath={.items[*].status.containerStatuses[0].restartCount}'
  kubectl delete secret settings
}

# await_members COUNT waits until the cluster consists of the first pods, and is balanced.
await_members() {
  await prints "^$(seq -s ' ' -f teahouse-node-%g 0 $(($1 - 1)))\$" members
  await prints "^$1\$" count_pods app=teahouse-node
  admin members --wait
}

grow_to_five() {
  kubernetes_guide "Set the count"
  await_members 5
}

shrink_to_three() {
  sed -i 's/replicas: 5/replicas: 3/' ~/teahouse-values.yaml
  upgrade
  await_members 3
}

# want [COUNT] sets the value of teahouse_nodes_wanted that an HPA reads. Without a count the metric is missing.
want() { echo "${1-}" >"$box/metrics/wanted"; }

start_metrics_api() {
  make_certificate "$box/metrics" 127.0.0.1
  want
  spawn python3 deploy/ship/containers/metrics_api.py "$box/metrics"
  kubectl create service externalname metrics --namespace kube-system --external-name localhost
  kubectl create -f - <<END
apiVersion: apiregistration.k8s.io/v1
kind: APIService
metadata: {name: v1beta1.external.metrics.k8s.io}
spec:
  service: {namespace: kube-system, name: metrics, port: 6444}
  group: external.metrics.k8s.io
  version: v1beta1
  insecureSkipTLSVerify: true
  groupPriorityMinimum: 100
  versionPriority: 100
END
  await kubectl wait --for=condition=Available apiservice/v1beta1.external.metrics.k8s.io
}

# check_zone_shrinks succeeds if the admission policy lets the StatefulSet of one zone go below three. Its pods are never scheduled.
check_zone_shrinks() {
  kubectl create -f - <<END
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: teahouse-node-a}
spec:
  replicas: 2
  selector: {matchLabels: {zone: a}}
  template: {metadata: {labels: {zone: a}}, spec: {schedulerName: none, containers: [{name: node, image: none}]}}
END
  kubectl scale statefulset teahouse-node-a --replicas=1
  kubectl delete statefulset teahouse-node-a
}

scenario_scale() { # three nodes to five and back with Helm, and again with an HPA and a rollback, on the old volumes
  install_chart
  kubectl apply -f deploy/k8s/base/guard.yaml
  start_swarm "$connected"
  grow_to_five
  refused 'nodes.replicas is not set' helm upgrade teahouse $chart --set "image=$image"
  refused 'change the image first' upgrade --set nodes.replicas=4,image=other
  await refused 'fewer than three' kubectl scale statefulset teahouse-node --replicas=2 --dry-run=server
  check_zone_shrinks
  shrink_to_three

  start_metrics_api
  refused 'hand it over' upgrade --set nodes.autoscaling.mode=hpa
  kubernetes_guide Autoscale
  upgrade --set nodes.autoscaling.mode=hpa
  has_nodes 3
  want 5
  await_members 5
  want
  await kubectl wait --for=condition=ScalingActive=False hpa/teahouse-node
  upgrade --set nodes.autoscaling.mode=hpa
  has_nodes 5
  helm rollback teahouse # to the revision that began with three
  has_nodes 5
  want 4
  await_members 4
  want
  upgrade --force-conflicts # without the autoscaler, which owned the count
  await_members 3
  audit
  kubectl delete apiservice v1beta1.external.metrics.k8s.io
  kubectl delete -f deploy/k8s/base/guard.yaml
}

# partition -I|-D NODES... drops, or again passes, the packets between the nodes' pods and all other pods. Probes still reach them.
partition() {
  local name side
  for name in "${@:2}"; do
    for side in -s -d; do iptables "$1" FORWARD "$side" "$(pod "${name##*-}" .status.podIP)" -j DROP; done
  done
}

scenario_stall() { # while a shard of five nodes has no quorum, new gateways become ready and new players finish their hands
  local pair
  install_chart
  grow_to_five
  # Two replicas of one shard, without which the coordinator keeps its quorum.
  pair=$(admin shards --json | jq -er '.[0].replicas as $voters
    | first(.[1:][].replicas | sort_by(IN($voters[]))[:2] | select(. - $voters | length > 0)) | join(" ")')
  partition -I $pair
  await has_stalled_shard
  kubectl rollout restart deploy/teahouse-gateway
  kubectl rollout status deploy/teahouse-gateway
  await prints '^2$' count_pods app=teahouse-gateway
  play --players 20
  has_stalled_shard
  partition -D $pair
  admin members --wait
  play
  shrink_to_three
}

has_stalled_shard() { admin shards --json | jq -e '.[1:] | any(.leader == "")'; }

scenario_game() { # an author's JavaScript game is added to a running cluster
  install_chart
  stand_in golang node
  build_game javascript
  game_guide 3
  start_swarm
  kubernetes_guide Update 2
  settle
  audit
  game_guide 4
  play_game "$(service_address teahouse):7700"
}

# back_up_bucket stores a file, which the backup's pod must fetch from the nodes.
back_up_bucket() {
  admin objects bucket set saves --owner studio
  s3 -T deploy/k8s/job.sh
  kubernetes_guide "Back up and restore" 1 >"$box/backup"
  grep -E 'backed up the database and [1-9][0-9]* objects' "$box/backup"
}

scenario_backup() { # a restore after two nodes have lost their volumes, which deletes nothing on the third
  local hands gateways volume
  install_chart
  play
  admin queues | jq '.queues += [.queues[0] | .name = "kept"]' | admin queues set - >/dev/null
  back_up_bucket
  hands=$(count_hands)
  play
  [ "$(count_hands)" -gt "$hands" ]
  gateways=$(kubectl get pods -l app=teahouse-gateway -o name)
  volume=$(kubectl get pv "$(kubectl get pvc data-teahouse-node-0 -o 'jsonpath={.spec.volumeName}')" -o 'jsonpath={.spec.local.path}')
  kubectl delete statefulset teahouse-node --cascade=foreground
  kubectl delete pvc data-teahouse-node-{1,2}
  find "$volume/node/objects" -type f -delete

  kubernetes_guide "Back up and restore" 2
  settle
  [ "$(count_hands)" = "$hands" ]
  [ "$(kubectl get pods -l app=teahouse-gateway -o name)" = "$gateways" ]
  test -s "$volume"/node/before-restore-*/disk.json
  prints '"kept"' admin queues
  s3 | cmp - deploy/k8s/job.sh
  play
}

count_hands() {
  kubectl exec statefulset/teahouse-database -- sh -c 'MYSQL_PWD=$MARIADB_PASSWORD mariadb -h127.0.0.1 -uteahouse teahouse -Ne "SELECT count(*) FROM settlements"'
}

# s3 CURL-FLAGS... reads or writes one object, with a new key.
s3() {
  local key
  key=$(admin objects key make studio | cut -d= -f2- | paste -sd:)
  curl -fsS --aws-sigv4 aws:amz:us-east-1:s3 --user "$key" -H 'x-amz-content-sha256: UNSIGNED-PAYLOAD' "$@" "http://$(service_address teahouse):7700/objects/saves/file"
}

scenario_tls() { # TLS for clients, and a rotation of the ticket keys
  install_chart
  make_certificate "$box/tls" "$(service_address teahouse)"
  kubectl create secret tls play-tls --cert "$box/tls/tls.crt" --key "$box/tls/tls.key"
  upgrade --set tls.secret=play-tls
  settle
  kubernetes_guide TLS
  SSL_CERT_FILE=$box/tls/tls.crt play --addr "tls://$(service_address teahouse):7700"
  kubectl delete secret play-tls
  uninstall_chart
}

scenario_kustomize() { # the guide with kustomize: three nodes to five and back, and a second installation on the first one's volumes
  uninstall_chart
  prepare_installation
  kubernetes_guide "With kustomize"
  settle
  kubernetes_guide Administration
  start_swarm "$connected"
  kubectl scale statefulset teahouse-node --replicas=5
  await_members 5
  refused 'fewer than three' kubectl scale statefulset teahouse-node --replicas=1
  kubectl apply -k deploy/k8s/mine
  await_members 3
  audit

  kubernetes_guide Uninstall 2
  await prints '^0$' count_pods app
  kubernetes_guide "With kustomize"
  settle
  play
  kubernetes_guide Uninstall 2
  kubernetes_guide Uninstall 3
  kubectl delete pvc teahouse-backup
}
