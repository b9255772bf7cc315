# Starts Docker and a Kubernetes of one machine in the box. Both use one containerd. Their ports are in the box's own network.

spawn() { setsid "$@" >"$log/$1.log" 2>&1 3>&- & }

start_docker() {
  mkdir -p ~/.docker/cli-plugins "$box/cni"
  ln -s "$(type -P docker-compose)" ~/.docker/cli-plugins
  export DOCKER_BUILDKIT=0 # Compose would use BuildKit only if the host happened to have buildx
  echo 1 >/proc/sys/net/ipv4/ip_forward # before dockerd starts, which would otherwise drop the pods' packets
  cat >"$box/containerd.toml" <<END
version = 2
root = "$box/containerd"
disabled_plugins = ["io.containerd.internal.v1.opt"]
[plugins."io.containerd.grpc.v1.cri"]
  sandbox_image = "pause:local"
  disable_apparmor = true
  restrict_oom_score_adj = true # a lower score needs CAP_SYS_RESOURCE
  cni = {conf_dir = "$box/cni", bin_dir = "$(dirname "$(type -P dockerd)")/../lib/cni"}
END
  cat >"$box/cni/pods.conflist" <<END
{"cniVersion": "1.0.0", "name": "pods", "plugins": [{"type": "bridge", "bridge": "pods", "isGateway": true, "hairpinMode": true,
  "ipam": {"type": "host-local", "ranges": [[{"subnet": "10.244.0.0/24"}]], "routes": [{"dst": "0.0.0.0/0"}]}}]}
END
  echo '{}' >"$box/docker.json"
  # Neither has a switch that forbids pulls. With a closed port as their proxy, a missing image fails at once.
  HTTPS_PROXY=http://127.0.0.1:1 spawn containerd --config "$box/containerd.toml"
  await ctr version
  HTTPS_PROXY=http://127.0.0.1:1 spawn dockerd --config-file "$box/docker.json" --data-root "$box/docker" \
    --containerd /run/containerd/containerd.sock --init-path "$(type -P tini-static)" --oom-score-adjust 0
  await docker info
}

machine=10.200.0.1

start_control_plane() {
  local pki=$box/pki token
  ip link add machine type bridge
  ip address add $machine/24 dev machine
  ip link set machine up
  ip route add 10.96.0.0/24 dev machine
  mkdir "$pki" ~/.kube
  openssl genrsa -out "$pki/accounts.key" 2048
  token=$(openssl rand -hex 16)
  echo "$token,admin,1,system:masters" >"$pki/tokens"
  install -m 600 /dev/stdin ~/.kube/config <<END
apiVersion: v1
kind: Config
current-context: box
contexts: [{name: box, context: {cluster: box, user: box}}]
clusters: [{name: box, cluster: {server: "https://$machine:6443", certificate-authority: $pki/apiserver.crt}}]
users: [{name: box, user: {token: "$token"}}]
END
  spawn etcd --data-dir="$box/etcd"
  spawn kube-apiserver --etcd-servers=http://127.0.0.1:2379 --bind-address=$machine --advertise-address=$machine --cert-dir="$pki" \
    --token-auth-file="$pki/tokens" --service-account-{key,signing-key}-file="$pki/accounts.key" --service-account-issuer=box \
    --service-cluster-ip-range=10.96.0.0/24 --kubelet-preferred-address-types=InternalIP
  await kubectl get --raw /readyz
}

start_kubernetes() {
  local config=--kubeconfig=$HOME/.kube/config number
  once start_control_plane
  stand_in pause mariadb redis
  for name in pause:local mariadb:11.4 redis:7-alpine; do docker push "$name"; done
  echo 1 >/proc/sys/net/bridge/bridge-nf-call-iptables
  cat >"$box/kubelet.yaml" <<END
apiVersion: kubelet.config.k8s.io/v1beta1
kind: KubeletConfiguration
address: $machine
authentication: {anonymous: {enabled: true}, webhook: {enabled: false}}
authorization: {mode: AlwaysAllow}
containerRuntimeEndpoint: unix:///run/containerd/containerd.sock
cgroupDriver: cgroupfs
failCgroupV1: false
failSwapOn: false
oomScoreAdj: 0 # this and the next one need no CAP_SYS_RESOURCE
maxOpenFiles: $(ulimit -Hn)
enforceNodeAllocatable: []
localStorageCapacityIsolation: false
evictionHard: {memory.available: "0%", nodefs.available: "0%", nodefs.inodesFree: "0%", imagefs.available: "0%", imagefs.inodesFree: "0%"}
imageGCHighThresholdPercent: 100
volumePluginDir: $box/plugins
resolvConf: ""
clusterDNS: [$machine]
clusterDomain: cluster.local
END
  # Many clusters cache answers for 30 s, so that the name of a recreated pod leads to its old address.
  cat >"$box/Corefile" <<END
. {
  bind $machine
  kubernetes cluster.local {
    kubeconfig $HOME/.kube/config
    ttl 30
  }
  cache 30
}
END
  spawn kube-controller-manager "$config" --leader-elect=false --secure-port=0 --flex-volume-plugin-dir="$box/plugins" \
    --service-account-private-key-file="$box/pki/accounts.key" --root-ca-file="$box/pki/apiserver.crt"
  spawn kube-scheduler "$config" --leader-elect=false --secure-port=0
  spawn kubelet "$config" --config="$box/kubelet.yaml" --root-dir="$box/kubelet" --node-ip=$machine
  spawn kube-proxy "$config" --cluster-cidr=10.244.0.0/24 --oom-score-adj=0 --conntrack-{max-per-core,tcp-timeout-established,tcp-timeout-close-wait}=0
  spawn coredns -conf "$box/Corefile"

  # There is no provisioner. Unlike hostPath volumes, local ones honour fsGroup.
  for number in $(seq 40); do
    mkdir -p "$box/disks/$number"
    cat <<END
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: disk-$number}
spec:
  capacity: {storage: 20Gi}
  accessModes: [ReadWriteOnce]
  local: {path: $box/disks/$number}
  nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: Exists}]}]}}
END
  done | kubectl create -f - >/dev/null
  await kubectl wait --for=condition=Ready node/box
  await kubectl get serviceaccount default
  create_quota
}

# create_quota makes the API server refuse every pod with a container that declares no resources.
create_quota() {
  kubectl create quota usual --hard=requests.cpu=100,requests.memory=100Gi,limits.memory=100Gi
  await kubectl wait --for='jsonpath={.status.used}' quota/usual
}
