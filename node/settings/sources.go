package settings

import (
	"bytes"
	"errors"
	"fmt"
	"io/fs"
	"maps"

	"github.com/spf13/pflag"

	"teahouse/pkg/admin/settingfile"
	"teahouse/pkg/base/setting"
	"teahouse/pkg/cluster/link/linkpb"
)

// sources are what decides a node's settings.
type sources struct {
	stored
	dir   string
	given map[string][]string
	seeds bool // as Config.Seeds
}

// choice is a node's value of one setting.
type choice struct {
	own    bool              // the node's flag applies
	values []string          // for the flag
	files  map[string][]byte // the files in dir that values name, by path
	// copied is the setting from which those two derive. It is nil for the default, and for a flag whose own files the node reads.
	copied *linkpb.Setting
}

// choose decides a setting. A node that seeds reads copies of its flags' files, so that both an edit of the original and a change of the
// cluster's setting reach it while it runs.
func (s sources) choose(f flag) choice {
	values, given := s.given[f.Name]
	seed, seeded := s.seeded[f.Name]
	switch {
	case !given:
		return s.copyOf(s.settings[f.Name], false)
	case !seeded && !s.seeds:
		return choice{own: true, values: values}
	}
	own, err := f.read(values)
	switch {
	case seeded && errors.Is(err, fs.ErrNotExist), err == nil && bytes.Equal(f.fingerprint(own), seed):
		return s.copyOf(s.settings[f.Name], false)
	case err != nil: // the part that uses the file reports the error
		return choice{own: true, values: values}
	}
	return s.copyOf(own, true)
}

func (s sources) copyOf(one *linkpb.Setting, own bool) choice {
	values, files := settingfile.Place(one, s.dir)
	return choice{own: own, values: values, files: files, copied: one}
}

// carried returns a choice in the form that is valid on any machine.
func (c choice) carried(f flag) (*linkpb.Setting, error) {
	if c.copied != nil {
		return c.copied, nil
	}
	return f.read(c.values)
}

// fill gives all the cluster's flags the node's values, and writes the files that those name. It returns the files.
func (s sources) fill(flags *pflag.FlagSet) (map[string][]byte, error) {
	files := make(map[string][]byte)
	for f := range clusterFlags(flags) {
		c := s.choose(f)
		if err := f.set(c.values); err != nil {
			return nil, fmt.Errorf("settings: %w", err)
		}
		maps.Copy(files, c.files)
	}
	return files, writeFiles(files)
}

// Apply fills the cluster's flags that the command line, the environment and the configuration file have not given, from the settings
// in a data directory. It does nothing if there are none. It writes no file, and may be repeated after Import.
func Apply(dataDir string, flags *pflag.FlagSet) error {
	if dataDir == "" {
		return nil
	}
	dir, err := directory(dataDir)
	if err != nil {
		return err
	}
	s := sources{dir: dir, given: Given(flags)}
	if s.stored, err = load(dir); err != nil {
		return err
	}
	for f := range clusterFlags(flags) {
		c := s.choose(f)
		if c.own || c.copied == nil {
			continue
		}
		if values, given := s.given[f.Name]; given {
			flags.SetAnnotation(f.Name, givenAnnotation, values)
		}
		if err := f.set(c.values); err != nil {
			return fmt.Errorf("settings: the cluster's %w", err)
		}
		setting.MarkFilled(flags, f.Name, f.shown(c.copied))
	}
	return nil
}
