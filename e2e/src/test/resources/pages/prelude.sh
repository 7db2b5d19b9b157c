# Bash reads this file before it runs a page's commands.

# The commands run on the developer's machine, so Bash finds only these programs on the PATH, and any other fails with "command not found".
# A command that would change the machine needs a line in stand-ins.txt. The programs that are started here are not restricted.
export -n BASH_ENV
shopt -s extglob
EXECIGNORE='!(*/@(kvorum|kvorumctl|kvorumutl|etcdctl|etcdutl|curl|redis-cli|openssl|promtool|kubeadm|java|jcmd|python3|taskset|timeout'
EXECIGNORE+='|cat|cp|cut|date|grep|head|mkdir|mkfifo|mv|sed|sleep|tail|tr))'

# The functions below are for stand-ins.txt.

# The id of a learner, which is added if there is none: what is done to it endangers no majority.
learner() {
  kvorumctl member list | grep -q 'true$' || kvorumctl member add newcomer --learner --peer-urls=http://127.0.0.9:2380 >/dev/null
  kvorumctl member list | sed -n 's/,.*true$//p'
}

# The newest revision.
revision() {
  kvorumctl put newest revision >/dev/null
  kvorumctl get newest -w fields | sed -n 's/^"Revision" : //p'
}

# A backup of the server, saved if the page has not done it.
backup() {
  [ -f backup.db ] || kvorumctl snapshot save backup.db >/dev/null 2>&1
  echo backup.db
}

# A data directory that no member is using.
data_directory() {
  [ -d unused.etcd ] || kvorumutl snapshot restore "$(backup)" --data-dir=unused.etcd >/dev/null 2>&1
  echo unused.etcd
}

# Waits until the archive has the server's revision.
archived() {
  local revision
  revision=$(kvorumctl get none -w fields | sed -n 's/^"Revision" : //p')
  until kvorumutl archive list archive 2>/dev/null | grep "to revision $revision," >/dev/null; do sleep 0.1; done
}

# Starts a server and waits until it serves; $! is its process then.
in_background() {
  mkfifo said
  "$@" 2>said &
  exec 3<said
  grep -q -m 1 'ready to serve client requests' <&3
}

# One certificate of those that kubeadm makes for a node, in the folder of the page.
certificate() {
  kubeadm init phase certs "$1" --cert-dir="$PWD/kubernetes/pki" --kubernetes-version="$(kubeadm version --output=short)"
}

# Checks the settings of a node, and writes the manifests of etcd and the API server that kubeadm would start with them.
manifests_of() {
  local file=${1#--config=}
  sed -i "s#: kubernetes/#: $PWD/kubernetes/#; s#^kind: ClusterConfiguration#&\nkubernetesVersion: $(kubeadm version --output=short)#" "$file"
  kubeadm config validate --config="$file"
  mkdir -p kubernetes/manifests var-lib
  export KUBEADM_INIT_DRYRUN_DIR=kubernetes/manifests
  kubeadm init phase etcd local --config="$file" --dry-run
  kubeadm init phase control-plane apiserver --config="$file" --dry-run
  sed -i 's#/var/lib/etcd#var-lib/etcd#' kubernetes/manifests/*.yaml
}
