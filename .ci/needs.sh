# What each step of .ci/run and each check of .ci/long needs, and how it is installed. setup.sh sources this file.

# needs NAME lists what a step or a check needs besides Go and git. A word is a Debian package, or one of the cases in provide.
needs() {
  local scripts="npm node_modules python3" stores="mariadb-server redis-server valkey consul"
  local quick="$scripts $stores procps tzdata"
  local slow="$quick prometheus haproxy nginx iproute2 mysql"
  local doors="haproxy nginx keepalived iproute2 nftables curl"
  local browser="$scripts chromium chromium-headless-shell fonts-noto-cjk"
  local hosts="$scripts mariadb-server redis-server consul iproute2 procps curl jq openssl"
  case $1 in
  generated) echo npm node_modules buf protoc-gen-go ;;
  charts) echo npm openssl ;;
  client | eslint) echo npm node_modules ;;
  lint) echo staticcheck conda ;;
  python) echo conda ;;
  compatible) echo $scripts buf apidiff conda ;;
  csharp) echo $scripts staticcheck conda ;;
  mono) echo $scripts conda ;;
  manifests) echo conda jq ansible-core ansible-lint ;;
  quick) echo $quick ;;
  race) echo $quick iproute2 gcc libc6-dev ;;
  slow | volume | properties) echo $slow ;;
  systems | flakes) echo $slow $doors tmux sqlite3 rclone s3cmd openssl ;;
  shipped) echo $scripts curl ;;
  smoke) echo haproxy nginx ;;
  screens | browser) echo $browser ;;
  lossy) echo $browser iproute2 nftables ;;
  doors) echo $scripts $doors ;;
  tokens) echo mariadb-server consul iproute2 ;;
  containers | kubernetes) echo $hosts prometheus iptables conntrack dmsetup ;;
  machines) echo $hosts nftables sqlite3 rsync openssh-client ansible-core ;;
  crowd | wide | figures | ceiling | lobby) echo $stores haproxy nginx procps jq ;;
  sleeping) echo mysql ;;
  aged) echo mariadb-server ;;
  release) echo $quick buf protoc-gen-go ;;
  esac
}

# provide NAME... installs what these steps or checks need and the machine lacks.
provide() {
  local name all need tools=() packages=() others=()
  all=$(for name; do needs "$name"; done | tr ' ' '\n' | sort -u)
  for need in $all; do
    case $need in
    protoc-gen-go | apidiff | staticcheck) tools+=("$(go -C deploy/tools list tool | grep "/$need\$")") ;;
    conda) need_micromamba ;; # the step installs its own packages
    node_modules | buf | mysql | valkey | consul) others+=("$need") ;;
    *) is_installed "$need" || packages+=("$need") ;;
    esac
  done
  [ ${#packages[@]} = 0 ] || install_packages "${packages[@]}"
  for need in "${others[@]}"; do "provide_$need"; done
  [ ${#tools[@]} = 0 ] || go -C deploy/tools build -o "$bin/" "${tools[@]}"
}

# is_installed PACKAGE looks for the package's program or files, so that a copy from elsewhere counts too.
is_installed() {
  case $1 in
  ansible-core) type -P ansible-playbook ;;
  chromium) type -P "${CHROMIUM:-/usr/bin/chromium}" ;;
  chromium-headless-shell) type -P "${CHROMIUM:-$1}" ;;
  fonts-noto-cjk) fc-list :lang=zh | grep . ;;
  iproute2) type -P ip ;;
  libc6-dev) test -e /usr/include/stdlib.h ;;
  mariadb-server) type -P mariadbd ;;
  nftables) type -P nft ;;
  openssh-client) type -P ssh ;;
  procps) type -P pgrep ;;
  prometheus) type -P promtool ;;
  tzdata) test -e /usr/share/zoneinfo/Pacific ;;
  *) type -P "$1" ;;
  esac
} >/dev/null 2>&1

install_packages() {
  if [ "$EUID" != 0 ] || ! type -P apt-get >/dev/null; then
    printf 'Packages are missing, and nothing was installed. On Debian, run:\n  sudo apt-get install --no-install-recommends %s\n' "$*" >&2
    exit 1
  fi
  apt-get update -q >/dev/null
  DEBIAN_FRONTEND=noninteractive apt-get install -yq --no-install-recommends "$@" >/dev/null
}

provide_node_modules() {
  [ -d gateway/web/node_modules/boardgame.io-0.49 ] || npm ci --silent --prefix gateway/web
}

# provide_buf saves the minutes that it takes to compile the buf of deploy/tools/go.mod. Both generate the same files.
provide_buf() {
  local programs
  programs=$(conda buf-1.66 buf=1.66)
  ln -s "$programs/buf" "$bin/buf"
}

provide_mysql() {
  TEAHOUSE_MYSQL=${TEAHOUSE_MYSQL:-$(conda mysql-8.4.2 mysql-server=8.4.2 mysql-client=8.4.2)}
  TEAHOUSE_MYSQL9=${TEAHOUSE_MYSQL9:-$(conda mysql-9.6.0 mysql-server=9.6.0 mysql-client=9.6.0)}
  export TEAHOUSE_MYSQL TEAHOUSE_MYSQL9
}

provide_valkey() {
  TEAHOUSE_VALKEY=${TEAHOUSE_VALKEY:-$(conda valkey valkey-server)}
  export TEAHOUSE_VALKEY
}

# provide_consul also puts the binary in PATH, where the container and machine tests look for it.
provide_consul() {
  local program
  TEAHOUSE_CONSUL=${TEAHOUSE_CONSUL:-$(conda consul-1.7.3 consul=1.7.3)/consul}
  program=$(type -P "$TEAHOUSE_CONSUL") || { echo "TEAHOUSE_CONSUL must name Consul's binary, but $TEAHOUSE_CONSUL is not a program" >&2; exit 1; }
  ln -s "$(realpath "$program")" "$bin/consul"
  export TEAHOUSE_CONSUL=$bin/consul
}

need_micromamba() {
  type -P micromamba >/dev/null || { echo "micromamba is missing. Put it in PATH, so that packages from conda-forge can be installed" >&2; return 1; }
}

# conda NAME PACKAGE... installs packages from conda-forge once, and prints the directory of their programs.
conda() {
  local prefix=${XDG_CACHE_HOME:-$HOME/.cache}/teahouse-ci/$1
  shift
  if [ ! -e "$prefix/.installed" ]; then
    need_micromamba || return
    rm -rf "$prefix"
    micromamba create -q -y -p "$prefix" --override-channels -c conda-forge "$@" >&2 && touch "$prefix/.installed" || return
  fi
  echo "$prefix/bin"
}

# dotnet_sdk installs .NET once, and prints the directory of the program dotnet.
dotnet_sdk() {
  local programs
  programs=$(conda dotnet-sdk-10 dotnet-sdk=10) || return
  echo "$programs/../lib/dotnet"
}

# engines installs Docker and Kubernetes once, and prints the directories of their programs as a PATH.
# Debian's packages are only unpacked, so that no service starts.
engines() {
  local docker=${XDG_CACHE_HOME:-$HOME/.cache}/teahouse-ci/docker kubernetes seaweedfs package
  [ "$EUID" = 0 ] || { echo "$docker"; return; } # without root, the tests skip and say so
  if [ ! -e "$docker/.installed" ]; then
    rm -rf "$docker" && mkdir -p "$docker" || return
    (cd "$docker" && apt-get update -q && apt-get download -q docker.io containerd runc containernetworking-plugins busybox-static tini) >&2 || return
    for package in "$docker"/*.deb; do
      dpkg -x "$package" "$docker" && rm "$package" || return
    done
    touch "$docker/.installed"
  fi
  kubernetes=$(conda kubernetes-1.34 etcd=3.4.16 kubernetes-{server,node,client}=1.34.3 kubernetes-helm=4.2.0 docker-compose=5.5.1 coredns=1.8.4) || return
  seaweedfs=$(conda seaweedfs-4.18 seaweedfs=4.18) || return
  echo "$docker/usr/sbin:$docker/usr/bin:$docker/bin:$kubernetes:$seaweedfs"
}
