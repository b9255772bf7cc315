package manifests

import (
	"maps"
	"path/filepath"
	"reflect"
	"strings"
	"testing"

	"helm.sh/helm/v4/pkg/chart/common"
	"helm.sh/helm/v4/pkg/chart/common/util"
	"helm.sh/helm/v4/pkg/chart/v2/loader"
	"helm.sh/helm/v4/pkg/engine"
	"sigs.k8s.io/yaml"
)

// chart demands that Helm makes the same of the chart as kustomize of the base, and what is right with all that can be switched on.
func chart(t *testing.T, bin string) {
	got, want := rendered(t, nil), kustomized(t, "base")
	maps.DeleteFunc(want, func(name string, _ []byte) bool { return strings.HasPrefix(name, "ValidatingAdmission") }) // the chart checks the node count itself
	for name := range want {
		if got[name] == nil {
			t.Errorf("the chart lacks %s", name)
		}
	}
	for name, text := range got {
		var a, b any
		if err := yaml.Unmarshal(text, &a); err != nil {
			t.Fatalf("%s: %v", name, err)
		}
		if err := yaml.Unmarshal(want[name], &b); err != nil {
			t.Fatal(err)
		}
		if !reflect.DeepEqual(a, b) {
			t.Errorf("%s is not what the base says:\n%s\nbut\n%s", name, text, want[name])
		}
	}
	all := rendered(t, map[string]any{
		"nodes": map[string]any{"flags": []any{"--redis=redis://redis:6379", "--time-zone=Asia/Shanghai"}, "storageClass": "fast"}, "gateways": map[string]any{"flags": []any{"--max-conns=1000"}},
		"tls": map[string]any{"secret": "play-tls"}, "monitor": map[string]any{"enabled": true, "labels": map[string]any{"release": "prometheus"}},
		"service": map[string]any{"port": 443},
	})
	if pods := check(t, bin, all); pods != 3 || len(all) != len(want)+2 {
		t.Errorf("%d kinds of pods, %d objects", pods, len(all))
	}
	if !strings.Contains(string(all["Deployment teahouse-gateway"]), "--tls-only") || !strings.Contains(string(all["PodMonitor teahouse-node"]), "release: prometheus") {
		t.Error("values are not followed")
	}
}

// rendered are the objects that Helm makes of the chart, by kind and name.
func rendered(t *testing.T, values map[string]any) map[string][]byte {
	t.Helper()
	c, err := loader.LoadDir(filepath.Join(root, "deploy/helm/teahouse"))
	if err != nil {
		t.Fatal(err)
	}
	with, err := util.ToRenderValues(c, values, common.ReleaseOptions{Name: "teahouse", Namespace: "default"}, common.DefaultCapabilities)
	if err != nil {
		t.Fatal(err)
	}
	files, err := engine.Render(c, with)
	if err != nil {
		t.Fatal(err)
	}
	all := make(map[string][]byte)
	for file, text := range files {
		if filepath.Ext(file) != ".yaml" {
			continue
		}
		for _, part := range strings.Split("\n"+text, "\n---\n") {
			var object struct {
				Kind     string
				Metadata struct{ Name string }
			}
			if err := yaml.Unmarshal([]byte(part), &object); err != nil {
				t.Fatalf("%s: %v\n%s", file, err, part)
			}
			if object.Kind == "" {
				continue // comments
			}
			// As kustomize writes them: without anchors.
			var whole any
			if err := yaml.Unmarshal([]byte(part), &whole); err != nil {
				t.Fatal(err)
			}
			if all[object.Kind+" "+object.Metadata.Name], err = yaml.Marshal(whole); err != nil {
				t.Fatal(err)
			}
		}
	}
	return all
}
