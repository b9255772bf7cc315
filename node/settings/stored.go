package settings

import (
	"bytes"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"math/rand/v2"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/spf13/pflag"
	"google.golang.org/protobuf/proto"

	"teahouse/pkg/admin/settingfile"
	"teahouse/pkg/base/durable"
	"teahouse/pkg/base/keyfile"
	"teahouse/pkg/cluster/link/linkpb"
)

const (
	// Dir is the directory in a node's data directory that has the cluster's settings, and the files that they name.
	Dir = "settings"
	// storedFile, in Dir, has a linkpb.StoredSettings.
	storedFile = "settings.pb"
	// trialPrefix begins the name of a directory in Dir with the files of a change that is being validated.
	trialPrefix = ".trial-"
	// maxStored limits that file and an export. It has room for the flags that a joining node has copied.
	maxStored = 4 << 20
)

var (
	// validName keeps a setting's files inside Dir.
	validName = regexp.MustCompile(`^[a-z][a-z0-9-]{0,63}$`)
	// placedName matches the name of a file from settingfile.Place, and captures the setting's.
	placedName = regexp.MustCompile(`^([a-z0-9-]+)(?:\.\d+)?$`)
)

// stored is a node's copy of the cluster's settings. It includes those that only a later release knows. The settings are immutable.
type stored struct {
	settings map[string]*linkpb.Setting
	seeded   map[string][]byte // as in linkpb.StoredSettings
}

func directory(dataDir string) (string, error) { return filepath.Abs(filepath.Join(dataDir, Dir)) }

// load reads the settings in a directory, which need not exist.
func load(dir string) (stored, error) {
	path := filepath.Join(dir, storedFile)
	data, err := keyfile.ReadPrivate(path, 2*maxStored)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return stored{}, fmt.Errorf("settings: %w", err)
	}
	s, err := decode(data)
	if err != nil {
		return stored{}, fmt.Errorf("settings: %s: %w; replace it with another node's", path, err)
	}
	return s, nil
}

func decode(data []byte) (stored, error) {
	m := new(linkpb.StoredSettings)
	if err := proto.Unmarshal(data, m); err != nil {
		return stored{}, errors.New("the settings are damaged")
	}
	s := stored{seeded: m.Seeded}.clone()
	for _, one := range m.Settings {
		if !validName.MatchString(one.Name) {
			return stored{}, fmt.Errorf("%.64q is not the name of a setting", one.Name)
		}
		s.settings[one.Name] = one
	}
	return s, nil
}

func (s stored) message() *linkpb.StoredSettings {
	m := &linkpb.StoredSettings{Seeded: s.seeded}
	for _, name := range slices.Sorted(maps.Keys(s.settings)) {
		m.Settings = append(m.Settings, s.settings[name])
	}
	return m
}

func (s stored) save(dir string) error {
	data, err := proto.Marshal(s.message())
	if err != nil {
		return fmt.Errorf("settings: %w", err)
	}
	return writeFiles(map[string][]byte{filepath.Join(dir, storedFile): data})
}

func (s stored) clone() stored {
	c := stored{make(map[string]*linkpb.Setting), make(map[string][]byte)}
	maps.Copy(c.settings, s.settings)
	maps.Copy(c.seeded, s.seeded)
	return c
}

// stamps returns the stamps of the cluster's settings. It omits the flags that a joining node has copied.
func (s stored) stamps() map[string]uint64 {
	stamps := make(map[string]uint64)
	for name, one := range s.settings {
		if one.Stamp != 0 {
			stamps[name] = one.Stamp
		}
	}
	return stamps
}

// newerThan returns the settings that a copy with these stamps lacks.
func (s stored) newerThan(stamps map[string]uint64) []*linkpb.Setting {
	return slices.DeleteFunc(s.message().Settings, func(one *linkpb.Setting) bool { return one.Stamp <= stamps[one.Name] })
}

// with returns s with those of the settings that are newer than its own.
func (s stored) with(settings []*linkpb.Setting) (next stored, changed bool) {
	next = s.clone()
	for _, one := range settings {
		if validName.MatchString(one.Name) && one.Stamp > next.settings[one.Name].GetStamp() {
			next.settings[one.Name], changed = one, true
		}
	}
	return next, changed
}

// nextStamp returns a stamp above all that s has, whatever the clock says. Its low bits tell the changes of two leaders apart.
func (s stored) nextStamp() uint64 {
	const randomBits = 16
	order := uint64(time.Now().UnixMilli())
	for _, one := range s.settings {
		order = max(order, one.Stamp>>randomBits+1)
	}
	return order<<randomBits | rand.Uint64N(1<<randomBits)
}

// writeFiles writes private files, unless they have this content already.
func writeFiles(files map[string][]byte) error {
	for path, content := range files {
		if old, err := keyfile.ReadPrivate(path, 2*maxStored); err == nil && bytes.Equal(old, content) {
			continue
		}
		if err := keyfile.Folder(filepath.Dir(path)); err != nil {
			return fmt.Errorf("settings: %w", err)
		}
		if err := durable.Replace(path, content, 0o600); err != nil {
			return fmt.Errorf("settings: %w", err)
		}
	}
	return nil
}

// removeUnused deletes the files of these flags in dir other than the needed ones, and what an interrupted validation has left. So no
// former secret stays.
func removeUnused(dir string, flags *pflag.FlagSet, needed map[string][]byte) error {
	entries, err := os.ReadDir(dir)
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	for _, e := range entries {
		path := filepath.Join(dir, e.Name())
		m := placedName.FindStringSubmatch(e.Name())
		_, isNeeded := needed[path]
		if m != nil && flags.Lookup(m[1]) != nil && !isNeeded || strings.HasPrefix(e.Name(), trialPrefix) {
			err = errors.Join(err, os.RemoveAll(path))
		}
	}
	return err
}

// Import stores what another node's Service.Export has returned, and writes the files that those settings name. Settings that are stored
// already stay if they are newer. Call it before the node runs.
func Import(dataDir string, exported []byte) error {
	if len(exported) > maxStored {
		return fmt.Errorf("settings: the cluster's settings exceed %d bytes", maxStored)
	}
	theirs, err := decode(exported)
	if err != nil {
		return fmt.Errorf("settings: %w", err)
	}
	_, err = theirs.mergeInto(dataDir)
	return err
}

// mergeInto stores s in a data directory with the files that it names, and returns the result. Newer settings there stay.
func (s stored) mergeInto(dataDir string) (next stored, err error) {
	dir, err := directory(dataDir)
	if err != nil {
		return next, err
	}
	own, err := load(dir)
	if err != nil {
		return next, err
	}
	if err := keyfile.Folder(dataDir); err != nil {
		return next, fmt.Errorf("settings: %w", err)
	}
	s.seeded = own.seeded
	next, _ = s.with(own.message().Settings)
	for _, one := range next.settings {
		_, files := settingfile.Place(one, dir)
		if err := writeFiles(files); err != nil {
			return next, err
		}
	}
	return next, next.save(dir)
}
