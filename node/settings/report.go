package settings

import (
	"bytes"
	"fmt"
	"maps"
	"os"
	"slices"
	"strings"

	"teahouse/pkg/base/setting"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/store/gormstore"
)

// running is the part of a setting that only a start applies. The content of its files is reloaded.
type running struct {
	values []string
	target string // the server and database in a copied DSN
}

func runningOf(f flag, c choice) running {
	r := running{values: c.values}
	if f.Has(setting.DSN) {
		r.target = gormstore.Target(strings.Join(c.copied.GetValues(), ""))
	}
	return r
}

// report is the state of a node's settings. It is immutable.
type report struct {
	node     *linkpb.NodeSettings
	compared map[string]string
}

// family names the server or feature that a setting is about, such as "redis".
func family(name string) string {
	first, _, _ := strings.Cut(name, "-")
	return first
}

// refreshLocked writes the files that the running node reloads, and renews the report.
func (s *Service) refreshLocked() error {
	if err := s.handOverLocked(); err != nil {
		return err
	}
	node := &linkpb.NodeSettings{Name: s.cfg.Node, Invalid: s.invalid}
	choices := make(map[string]choice)
	waiting := make(map[string]bool) // by family
	for f := range clusterFlags(s.flags) {
		c := s.sources.choose(f)
		choices[f.Name] = c
		if was, now := s.started[f.Name], runningOf(f, c); !slices.Equal(f.spell(was.values), f.spell(now.values)) || was.target != now.target {
			node.Restart, waiting[family(f.Name)] = append(node.Restart, f.Name), true
		}
		if c.own {
			node.Own = append(node.Own, f.Name)
		}
		if s.overridesLocked(f, c) {
			node.Overriding = append(node.Overriding, f.Name)
		}
	}
	files := make(map[string][]byte)
	for name, c := range choices {
		for path, content := range c.files {
			// The secret of a new server must not go to the old one, so it waits for the restart too.
			if old, err := os.ReadFile(path); err != nil || !waiting[family(name)] {
				files[path] = content
			} else if !bytes.Equal(old, content) {
				node.Restart = append(node.Restart, name)
			}
		}
	}
	slices.Sort(node.Restart)
	node.Restart = slices.Compact(node.Restart)
	err := writeFiles(files)
	s.report.Store(&report{node: node, compared: s.compared()})
	return err
}

// overridesLocked reports whether the node's own flag contradicts a value that the cluster has.
func (s *Service) overridesLocked(f flag, c choice) bool {
	cluster := s.sources.settings[f.Name]
	if !c.own || f.Has(setting.Uncompared) || cluster.GetStamp() == 0 || len(cluster.Values) == 0 {
		return false
	}
	own, err := c.carried(f)
	return err == nil && f.compared(own) != f.compared(cluster)
}

// compared reads the values in force. An unreadable file keeps its last value, as it does for the part that uses it.
func (s *Service) compared() map[string]string {
	all := make(map[string]string)
	maps.Copy(all, s.report.Load().compared)
	for f := range clusterFlags(s.flags) {
		if f.Has(setting.Uncompared) {
			continue
		}
		inForce := &linkpb.Setting{Values: s.started[f.Name].values}
		var err error
		if f.Has(setting.File) {
			inForce, err = f.read(inForce.Values)
		}
		if err == nil {
			all[f.Name] = strings.ToValidUTF8(f.compared(inForce), "")
		}
	}
	return all
}

// show describes all settings for an operator.
func (s *Service) show() (all []*linkpb.ShownSetting) {
	own := s.current()
	for f := range clusterFlags(s.flags) {
		shown := &linkpb.ShownSetting{Name: f.Name, Source: "cluster", Form: f.form(), Secret: f.Has(setting.Secret)}
		value := own.settings[f.Name]
		var err error
		if value.GetStamp() == 0 {
			value, err = own.choose(f).carried(f)
			shown.Source = s.cfg.Node
		}
		shown.Value = f.shown(value)
		switch {
		case err != nil:
			shown.Value = strings.ToValidUTF8(fmt.Sprintf("(%v)", err), "")
		case len(value.Values) == 0:
			shown.Source = "default"
		}
		all = append(all, shown)
	}
	return all
}
