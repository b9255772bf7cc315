package systest

import (
	"flag"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"teahouse/deploy/cluster"
	"teahouse/gateway/edge"
	"teahouse/node/host"
	"teahouse/pkg/admin"
	"teahouse/pkg/process/metrics"
)

// The last release's surface is what scripts, clients and dashboards depend on: one line for each command, flag, documented HTTP route
// and metric. To remove one on purpose, delete its line and put the upgrade step in the changelog.
const surfaces = "testdata/surfaces"

var recordSurface = flag.String("record-surface", "", "write this build's commands, flags, routes and metrics as those of release `NAME`")

func TestReleasedMetrics(t *testing.T) {
	t.Parallel()
	keepsSurface(t, metricSurface(), "metric")
}

func TestReleasedFlagsAndRoutes(t *testing.T) {
	slow(t)
	t.Parallel()
	lines := slices.Concat(commandSurface(t), routeSurface(t))
	if *recordSurface != "" {
		all := slices.Concat(lines, metricSurface())
		slices.Sort(all)
		if err := os.WriteFile(filepath.Join(surfaces, *recordSurface+".txt"), []byte(strings.Join(slices.Compact(all), "\n")+"\n"), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	keepsSurface(t, lines, "command", "flag", "route")
}

// released returns the recorded lines of one kind.
func released(kind string) (lines []string) {
	files, _ := filepath.Glob(filepath.Join(surfaces, "*.txt"))
	for _, file := range files {
		for line := range strings.Lines(contents(file)) {
			if strings.HasPrefix(line, kind+" ") {
				lines = append(lines, strings.TrimSpace(line))
			}
		}
	}
	return lines
}

func keepsSurface(t *testing.T, offered []string, kinds ...string) {
	t.Helper()
	for _, kind := range kinds {
		lines := released(kind)
		if len(lines) == 0 {
			t.Errorf("%s records no %s", surfaces, kind)
		}
		for _, line := range lines {
			if !slices.Contains(offered, line) {
				t.Errorf("released, but missing from this build: %s", line)
			}
		}
	}
}

// commandSurface lists commands and flags through each program's shell completion, which
// does not depend on the layout of --help.
func commandSurface(t *testing.T) (lines []string) {
	bin := t.TempDir()
	thisTree(t, bin, "./bench", "./deploy/local", "./node", "./gateway")
	complete := func(command []string, partial string) (names []string) {
		out, err := exec.Command(filepath.Join(bin, command[0]), slices.Concat([]string{"__complete"}, command[1:], []string{partial})...).Output()
		if err != nil {
			t.Fatalf("completing %q: %v", command, err)
		}
		for line := range strings.Lines(string(out)) {
			if name, _, described := strings.Cut(line, "\t"); described && name != "help" && name != "completion" {
				names = append(names, name)
			}
		}
		return names
	}
	var walk func(command ...string)
	walk = func(command ...string) {
		path := strings.Join(command, " ")
		lines = append(lines, "command "+path)
		for _, name := range complete(command, "-") {
			if name != "-h" && name != "--help" {
				lines = append(lines, "flag "+path+" "+name)
			}
		}
		for _, name := range complete(command, "") {
			if !strings.HasPrefix(name, "-") { // required flags are offered beside subcommands
				walk(append(slices.Clone(command), name)...)
			}
		}
	}
	for _, program := range []string{"bench", "local", "node", "gateway"} {
		walk(program)
	}
	return lines
}

// routeSurface asks each listener of a running cluster which methods it allows at each released path.
// When recording, it also tries every string in the listener's source that could be a path.
func routeSurface(t *testing.T) (lines []string) {
	_, state := ready(t, start(t, cluster.Config{Nodes: 1}))
	address := func(role, purpose string) string {
		i := slices.IndexFunc(state.Processes, func(p cluster.Process) bool { return p.Role == role })
		return "http://" + state.Processes[i].Addresses[purpose]
	}
	dashboard, adminToken, _ := strings.Cut(state.Dashboard(), "/#token=")
	for _, l := range []struct {
		name, url, token string
		sources          []string
		prefixes         []string
	}{
		{"client", address("gateway", "client"), "", []string{"gateway/front/httpapi", "gateway/conn/availability"}, nil},
		{"admin", dashboard, adminToken, []string{"pkg/admin", "gateway/dashboard"}, []string{admin.Prefix, admin.Prefix + "dashboard/"}},
		{"gateway-status", address("gateway", "status"), state.StatusToken, []string{"pkg/process/status", "gateway/conn/availability"}, nil},
		{"node-status", address("node", "status"), state.StatusToken, []string{"pkg/process/status"}, nil},
	} {
		var paths []string
		for _, line := range released("route " + l.name) {
			paths = append(paths, strings.Fields(line)[3])
		}
		if *recordSurface != "" {
			paths = append(paths, pathsInSource(l.sources, l.prefixes)...)
		}
		slices.Sort(paths)
		for _, path := range slices.Compact(paths) {
			for _, method := range allowedMethods(t, l.url, l.token, path) {
				lines = append(lines, fmt.Sprintf("route %s %s %s", l.name, method, path))
			}
		}
	}
	return lines
}

var (
	pathLiteral  = regexp.MustCompile(`"(?:[A-Z]+ )?(/?[a-z][a-z0-9/{}._-]*)"`)
	pathVariable = regexp.MustCompile(`\{[a-z_]+\}`)
)

func pathsInSource(dirs, prefixes []string) (paths []string) {
	for _, dir := range dirs {
		files, _ := filepath.Glob(filepath.Join("../..", dir, "*"))
		for _, file := range slices.DeleteFunc(files, func(f string) bool { return strings.HasSuffix(f, "_test.go") }) {
			for _, m := range pathLiteral.FindAllStringSubmatch(contents(file), -1) {
				if strings.HasPrefix(m[1], "/") {
					paths = append(paths, m[1])
					continue
				}
				for _, prefix := range prefixes {
					paths = append(paths, prefix+m[1])
				}
			}
		}
	}
	return paths
}

// allowedMethods has no side effects: it sends an unused method and reads the Allow header of the refusal.
func allowedMethods(t *testing.T, url, token, path string) (methods []string) {
	client := http.Client{Timeout: patience}
	ask := func(method string) *http.Response {
		request, err := http.NewRequestWithContext(t.Context(), method, url+pathVariable.ReplaceAllString(path, "1"), nil)
		if err != nil {
			t.Fatal(err)
		}
		if token != "" {
			request.Header.Set("Authorization", "Bearer "+token)
		}
		response, err := client.Do(request)
		if err != nil {
			t.Fatal(err)
		}
		response.Body.Close()
		return response
	}
	for method := range strings.SplitSeq(ask(http.MethodPatch).Header.Get("Allow"), ", ") {
		if method != "" && method != http.MethodHead && method != http.MethodOptions {
			methods = append(methods, method)
		}
	}
	// Confirm with a real GET: a catch-all handler, such as the web client's, allows GET at any path, and the health checks send
	// no Allow header.
	if (methods == nil || slices.Equal(methods, []string{http.MethodGet})) && !pathVariable.MatchString(path) {
		if r := ask(http.MethodGet); r.StatusCode == http.StatusNotFound || strings.HasPrefix(r.Header.Get("Content-Type"), "text/html") {
			return nil
		}
		return []string{http.MethodGet}
	}
	return methods
}

var (
	metricType  = regexp.MustCompile(`(?m)^# TYPE (teahouse_\w+) (\w+)$`)
	metricLabel = regexp.MustCompile(`[{,](\w+)="`)
)

// metricSurface lists every metric that a role can export, with its type and its labels.
func metricSurface() (lines []string) {
	for role, status := range map[string]any{"node": new(host.Status), "gateway": new(edge.Status), "registry": new(cluster.RegistryStatus)} {
		populate(reflect.ValueOf(status).Elem())
		page := httptest.NewRecorder()
		metrics.Handler(func() any { return status }).ServeHTTP(page, httptest.NewRequest(http.MethodGet, "/metrics", nil))
		text := page.Body.String()
		for _, m := range metricType.FindAllStringSubmatchIndex(text, -1) {
			metric := fmt.Sprintf("metric %s %s %s", role, text[m[2]:m[3]], text[m[4]:m[5]])
			lines = append(lines, metric)
			sample, _, _ := strings.Cut(text[m[1]+1:], "\n")
			for _, label := range metricLabel.FindAllStringSubmatch(sample, -1) {
				lines = append(lines, metric+" "+label[1])
			}
		}
	}
	return lines
}

// populate gives every pointer, slice, map and time in v a value, because empty ones export no metric.
func populate(v reflect.Value) {
	switch {
	case !v.CanSet():
	case v.Type() == reflect.TypeFor[time.Time]():
		v.Set(reflect.ValueOf(time.Unix(1, 0)))
	case v.Kind() == reflect.Pointer:
		v.Set(reflect.New(v.Type().Elem()))
		populate(v.Elem())
	case v.Kind() == reflect.Slice:
		v.Set(reflect.MakeSlice(v.Type(), 1, 1))
		populate(v.Index(0))
	case v.Kind() == reflect.Map:
		element := reflect.New(v.Type().Elem()).Elem()
		populate(element)
		v.Set(reflect.MakeMap(v.Type()))
		v.SetMapIndex(reflect.Zero(v.Type().Key()), element)
	case v.Kind() == reflect.Struct:
		for i := range v.NumField() {
			populate(v.Field(i))
		}
	}
}
