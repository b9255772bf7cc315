//go:build long

package apiserver

import (
	"crypto/rand"
	"crypto/rsa"
	"crypto/x509"
	"encoding/pem"
	"fmt"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"
)

const chart = "../../helm/teahouse"

// server is an API server on loopback, without controllers: it stores objects and starts no pods.
type server struct {
	*testing.T
	dir string
}

func (s server) file(name, text string) string {
	path := filepath.Join(s.dir, name)
	if err := os.WriteFile(path, []byte(text), 0o600); err != nil {
		s.Fatal(err)
	}
	return path
}

func (s server) port() string {
	ln, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		s.Fatal(err)
	}
	defer ln.Close()
	return fmt.Sprint(ln.Addr().(*net.TCPAddr).Port)
}

func (s server) spawn(program string, args ...string) {
	var log strings.Builder
	cmd := exec.Command(program, args...)
	cmd.Stdout, cmd.Stderr = &log, &log
	if err := cmd.Start(); err != nil {
		s.Fatal(err)
	}
	s.Cleanup(func() {
		cmd.Process.Kill()
		cmd.Wait()
		if s.Failed() {
			s.Logf("%s: …%s", program, log.String()[max(0, log.Len()-1000):])
		}
	})
}

func start(t *testing.T) server {
	s := server{t, t.TempDir()}
	key, err := rsa.GenerateKey(rand.Reader, 2048)
	if err != nil {
		t.Fatal(err)
	}
	keyFile := s.file("sa.key", string(pem.EncodeToMemory(&pem.Block{Type: "RSA PRIVATE KEY", Bytes: x509.MarshalPKCS1PrivateKey(key)})))
	etcd, peers, port, token := "http://127.0.0.1:"+s.port(), "http://127.0.0.1:"+s.port(), s.port(), rand.Text()
	s.spawn("etcd", "--data-dir="+s.dir+"/etcd", "--unsafe-no-fsync", "--listen-client-urls="+etcd, "--advertise-client-urls="+etcd,
		"--listen-peer-urls="+peers, "--initial-advertise-peer-urls="+peers, "--initial-cluster=default="+peers)
	s.spawn("kube-apiserver", "--etcd-servers="+etcd, "--bind-address=127.0.0.1", "--advertise-address=127.0.0.1", "--endpoint-reconciler-type=none",
		"--secure-port="+port, "--cert-dir="+s.dir, "--token-auth-file="+s.file("tokens", token+",admin,1,system:masters\n"),
		"--service-account-key-file="+keyFile, "--service-account-signing-key-file="+keyFile, "--service-account-issuer=test",
		"--service-cluster-ip-range=10.96.0.0/24")
	s.file("kubeconfig", fmt.Sprintf(`{apiVersion: v1, kind: Config, current-context: test, contexts: [{name: test, context: {cluster: test, user: test}}],
  clusters: [{name: test, cluster: {server: "https://127.0.0.1:%s", certificate-authority: apiserver.crt}}], users: [{name: test, user: {token: %s}}]}`, port, token))
	s.await("kubectl get --raw /readyz", "ok")
	return s
}

// try runs kubectl or helm against this server only, whatever the caller's environment says.
func (s server) try(command string) (string, error) {
	words := strings.Fields(command)
	cmd := exec.Command(words[0], append(words[1:], "--kubeconfig", filepath.Join(s.dir, "kubeconfig"))...)
	cmd.Env = []string{"HOME=" + s.dir}
	out, err := cmd.CombinedOutput()
	return string(out), err
}

func (s server) run(command string) string {
	s.Helper()
	out, err := s.try(command)
	if err != nil {
		s.Fatalf("%s: %v\n%s", command, err, out)
	}
	return out
}

// await repeats a command until its output ends with want.
func (s server) await(command, want string) {
	s.Helper()
	for deadline := time.Now().Add(5 * time.Minute); ; time.Sleep(time.Second) {
		out, _ := s.try(command)
		if strings.HasSuffix(strings.TrimSpace(out), want) {
			return
		}
		if time.Now().After(deadline) {
			s.Fatalf("%s: %s", command, out)
		}
	}
}

// step runs a command in a namespace and checks whether it was refused and how many nodes remain.
func (s server) step(namespace, command string, refused bool, nodes int) {
	s.Helper()
	out, err := s.try(command + " -n " + namespace)
	if (err != nil) != refused || refused && !strings.Contains(out, "would delete Teahouse nodes") {
		s.Fatalf("%s: %v\n%s", command, err, out)
	}
	if got := s.run("kubectl get statefulset teahouse-node -o jsonpath={.spec.replicas} -n " + namespace); got != fmt.Sprint(nodes) {
		s.Fatalf("%s nodes after %s, want %d", got, command, nodes)
	}
}

// No routine update lowers the node count, and the documented way to lower it works.
func TestNodeCount(t *testing.T) {
	s := start(t)
	const scale = "kubectl scale statefulset teahouse-node --replicas=5"

	// Helm first, so that the chart's own check is tested without the admission policy.
	s.run("kubectl create namespace helm")
	upgrade := "helm upgrade --install teahouse " + chart
	s.step("helm", upgrade, false, 3)
	s.step("helm", upgrade+" --set nodes.replicas=5", false, 5)
	s.step("helm", upgrade+" --set image=teahouse:2", true, 5) // forgets the count
	s.step("helm", upgrade+" --set nodes.replicas=3,nodes.scaleDownFrom=5", false, 3)
	s.step("helm", scale, false, 5)
	s.step("helm", upgrade+" --set image=teahouse:2", true, 5)
	s.step("helm", upgrade+" --set nodes.replicas=5", false, 5)

	apply := "kubectl apply -k ../../k8s/base"
	s.step("default", apply, false, 3)
	s.await(`kubectl patch statefulset teahouse-node --dry-run=server -p {"spec":{"replicas":1}}`, "scale-down-from=3") // the policy is in force
	s.step("default", scale, false, 5)
	s.step("default", apply, true, 5)
	s.step("default", apply+" --server-side --force-conflicts", true, 5)
	s.run("kubectl annotate statefulset teahouse-node teahouse/scale-down-from=5")
	s.step("default", apply, false, 3)

	// A rollback renders no template, so only the policy can stop it.
	s.step("helm", "helm rollback teahouse 1 --force-conflicts", true, 5)
	s.step("helm", upgrade+" --force-conflicts --set nodes.replicas=4,nodes.scaleDownFrom=5", false, 4)

	for _, overlay := range []string{"demo", "tls"} {
		s.run("kubectl apply --dry-run=server -k ../../k8s/" + overlay)
	}

	// A Secret without ticket keys does not block an upgrade; one with them is used.
	for _, key := range []string{"status.token", "tls.tickets"} {
		s.run("kubectl create secret generic keys-" + key + " -n helm --from-literal=" + key + "=x")
		s.step("helm", upgrade+" --set nodes.replicas=4,tls.secret=play-tls,secret=keys-"+key, false, 4)
		if got := s.run("kubectl get deployment teahouse-gateway -n helm -o yaml"); strings.Contains(got, "--tls-tickets") != (key == "tls.tickets") {
			t.Errorf("with a Secret that has only %s:\n%s", key, got)
		}
	}
}
