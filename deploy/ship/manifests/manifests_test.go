// Package manifests holds what is shipped for Docker and Kubernetes against their own types, and against the flags of the programs. It has tests only.
package manifests

import (
	"bytes"
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/compose-spec/compose-go/v2/cli"
	monitoring "github.com/prometheus-operator/prometheus-operator/pkg/apis/monitoring/v1"
	admission "k8s.io/api/admissionregistration/v1"
	apps "k8s.io/api/apps/v1"
	core "k8s.io/api/core/v1"
	networking "k8s.io/api/networking/v1"
	policy "k8s.io/api/policy/v1"
	"sigs.k8s.io/kustomize/api/krusty"
	"sigs.k8s.io/kustomize/kyaml/filesys"
	"sigs.k8s.io/yaml"
)

const root = "../../.."

// programs builds those that manifests start, and returns their folder.
func programs(t *testing.T) string {
	t.Helper()
	bin := t.TempDir()
	for _, program := range []string{"node", "gateway", "deploy/local"} {
		build := exec.Command("go", "build", "-o", filepath.Join(bin, "teahouse-"+filepath.Base(program)), "./"+program)
		build.Dir = root
		if out, err := build.CombinedOutput(); err != nil {
			t.Fatalf("%s: %v\n%s", program, err, out)
		}
	}
	return bin
}

// understood demands that a program knows its command, flags and environment: it reads them before it comes to --help, or tells them.
func understood(t *testing.T, bin string, command []string, environment ...string) {
	t.Helper()
	name := filepath.Base(command[0])
	if !strings.HasPrefix(name, "teahouse-") {
		return
	}
	ask, want := "--help", "Flags:"
	if name != "teahouse-local" {
		ask, want = "--print-config", "log-level:"
	}
	cmd := exec.Command(filepath.Join(bin, name), append(command[1:len(command):len(command)], ask)...)
	cmd.Env = environment
	out, err := cmd.CombinedOutput()
	if err != nil || !bytes.Contains(out, []byte(want)) {
		t.Errorf("%s: %v\n%s", strings.Join(command, " "), err, out)
	}
	for _, set := range environment {
		name, _, _ := strings.Cut(set, "=")
		if flag := strings.ToLower(strings.ReplaceAll(strings.TrimPrefix(name, "TEAHOUSE_"), "_", "-")); !strings.HasPrefix(name, "AWS_") && !bytes.Contains(out, []byte("\n  "+flag+": ")) {
			t.Errorf("%s: nobody reads %s", strings.Join(command, " "), name)
		}
	}
}

func TestManifests(t *testing.T) {
	bin := programs(t)
	t.Run("kubernetes", func(t *testing.T) { kubernetes(t, bin) })
	t.Run("helm", func(t *testing.T) { chart(t, bin) })
	t.Run("compose", func(t *testing.T) { compose(t, bin, 6, "compose.yaml") })
	t.Run("compose with TLS", func(t *testing.T) { compose(t, bin, 7, "compose.yaml", "compose.tls.yaml") })
}

func kubernetes(t *testing.T, bin string) {
	for _, overlay := range []string{"base", "demo", "tls"} {
		pods := check(t, bin, kustomized(t, overlay))
		if want := map[string]int{"base": 3, "demo": 5, "tls": 3}[overlay]; pods != want {
			t.Errorf("%s has %d kinds of pods, want %d", overlay, pods, want)
		}
	}
}

// kustomized are the objects of an overlay, by kind and name.
func kustomized(t *testing.T, overlay string) map[string][]byte {
	t.Helper()
	made, err := krusty.MakeKustomizer(krusty.MakeDefaultOptions()).Run(filesys.MakeFsOnDisk(), filepath.Join(root, "deploy/k8s", overlay))
	if err != nil {
		t.Fatal(err)
	}
	all := make(map[string][]byte)
	for _, r := range made.Resources() {
		if all[r.GetKind()+" "+r.GetName()], err = r.AsYAML(); err != nil {
			t.Fatal(err)
		}
	}
	return all
}

// check reads objects strictly, and returns how many of them have pods.
func check(t *testing.T, bin string, all map[string][]byte) (pods int) {
	t.Helper()
	for name, text := range all {
		kind, _, _ := strings.Cut(name, " ")
		pod, err := decode(kind, text)
		if err != nil {
			t.Errorf("%s: %v", name, err)
		}
		if pod != nil {
			pods++
			checkPod(t, bin, name, pod)
		}
	}
	return pods
}

// decode reads an object strictly, and returns its pods if it has any.
func decode(kind string, text []byte) (*core.PodSpec, error) {
	switch kind {
	case "Deployment":
		var o apps.Deployment
		err := yaml.UnmarshalStrict(text, &o)
		return &o.Spec.Template.Spec, err
	case "StatefulSet":
		var o apps.StatefulSet
		err := yaml.UnmarshalStrict(text, &o)
		return &o.Spec.Template.Spec, err
	case "Service":
		return nil, yaml.UnmarshalStrict(text, new(core.Service))
	case "PodDisruptionBudget":
		return nil, yaml.UnmarshalStrict(text, new(policy.PodDisruptionBudget))
	case "NetworkPolicy":
		return nil, yaml.UnmarshalStrict(text, new(networking.NetworkPolicy))
	case "ValidatingAdmissionPolicy":
		return nil, yaml.UnmarshalStrict(text, new(admission.ValidatingAdmissionPolicy))
	case "ValidatingAdmissionPolicyBinding":
		return nil, yaml.UnmarshalStrict(text, new(admission.ValidatingAdmissionPolicyBinding))
	case "PodMonitor":
		return nil, yaml.UnmarshalStrict(text, new(monitoring.PodMonitor))
	}
	return nil, fmt.Errorf("nobody here knows the kind %q", kind)
}

// checkPod demands that the programs of Teahouse get flags that they know, and neither rights nor places to write that they do not need.
func checkPod(t *testing.T, bin, name string, pod *core.PodSpec) {
	t.Helper()
	volumes := make(map[string]bool)
	for _, v := range pod.Volumes {
		volumes[v.Name] = true
	}
	for _, c := range append(pod.InitContainers, pod.Containers...) {
		if !strings.HasPrefix(c.Image, "teahouse") {
			continue
		}
		understood(t, bin, c.Command)
		if line := strings.Join(c.Command, " "); strings.Contains(line, "--tls-cert") != strings.Contains(line, "--tls-tickets") {
			t.Errorf("%s: a gateway needs shared ticket keys exactly when it serves TLS: %s", name, line)
		}
		s := c.SecurityContext
		if s == nil || s.ReadOnlyRootFilesystem == nil || !*s.ReadOnlyRootFilesystem || s.AllowPrivilegeEscalation == nil || *s.AllowPrivilegeEscalation ||
			s.Capabilities == nil || len(s.Capabilities.Drop) != 1 || pod.SecurityContext == nil || pod.SecurityContext.RunAsNonRoot == nil || !*pod.SecurityContext.RunAsNonRoot {
			t.Errorf("%s: %s may do more than it has to", name, c.Name)
		}
		for _, m := range c.VolumeMounts {
			if !volumes[m.Name] && m.Name != "data" { // that comes from a claim
				t.Errorf("%s: %s mounts %s, which is not there", name, c.Name, m.Name)
			}
		}
	}
}

func compose(t *testing.T, bin string, want int, files ...string) {
	for i, file := range files {
		files[i] = filepath.Join(root, "deploy/docker", file)
	}
	options, err := cli.NewProjectOptions(files, cli.WithInterpolation(true), cli.WithEnv([]string{"TLS_DIR=/tls"}))
	if err != nil {
		t.Fatal(err)
	}
	project, err := options.LoadProject(context.Background())
	if err != nil {
		t.Fatal(err)
	}
	own := 0
	for name, s := range project.Services {
		if s.Image != "teahouse" {
			continue
		}
		own++
		var environment []string
		for name, value := range s.Environment {
			environment = append(environment, name+"="+*value)
		}
		understood(t, bin, s.Command, environment...)
		if s.HealthCheck != nil {
			understood(t, bin, s.HealthCheck.Test[1:])
		}
		for _, p := range s.Ports {
			if p.HostIP != "127.0.0.1" {
				t.Errorf("%s is open to others at port %s", name, p.Published)
			}
		}
	}
	if own != want {
		t.Errorf("%d services are Teahouse's, want %d", own, want)
	}
	if consul := project.Services["consul"]; len(consul.Volumes) > 0 || len(consul.Tmpfs) == 0 {
		t.Error("Consul keeps its data, and refuses to start on it after a week offline")
	}
	if _, err := os.Stat(filepath.Join(project.Services["keys"].Build.Context, project.Services["keys"].Build.Dockerfile)); err != nil {
		t.Error(err)
	}
}
