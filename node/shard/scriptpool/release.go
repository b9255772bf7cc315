package scriptpool

import (
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/cespare/xxhash/v2"
)

// maxChecksummed limits the total size of the files that are hashed each time a worker starts.
const maxChecksummed = 64 << 20

// settings are the extensions of files beside a script that it may read, or that stand for the packages that it imports.
var settings = []string{".json", ".yaml", ".yml", ".toml", ".txt", ".csv", ".lock"}

// A local cluster may keep these beside the script, and changes them all the time.
const clusterState, clusterDatabase = "state.json", "teahouse.db"

// checksumOf identifies the release that a command runs, wherever it is installed: its arguments, sources and data. It returns 0
// if the command names no JavaScript or Python file, or if those files cannot all be read.
func checksumOf(c Command) uint64 {
	entry := slices.IndexFunc(c.Args, func(arg string) bool { return slices.Contains(slices.Concat(families...), filepath.Ext(arg)) })
	if entry < 0 {
		return 0
	}
	files, complete := scanSources(c)
	if !complete || !slices.Contains(files, filepath.Clean(c.Args[entry])) {
		return 0
	}
	root := filepath.Dir(c.Args[entry])
	data, err := dataFiles(root)
	files = append(files, data...)
	if err != nil || totalSize(files) > maxChecksummed {
		return 0
	}
	sum := xxhash.New()
	fmt.Fprintf(sum, "%q %q %q %q\n", c.Env, c.Args[:entry], filepath.Base(c.Args[entry]), c.Args[entry+1:])
	for _, name := range files {
		size, err := copyRegular(sum, name)
		if err != nil {
			return 0
		}
		relative, _ := filepath.Rel(root, name) // fails only for a file that an argument names, and the arguments are hashed above
		fmt.Fprintln(sum, relative, size)
	}
	return sum.Sum64()
}

// dataFiles lists the settings in a script's directory, and everything in its subdirectory data.
func dataFiles(root string) (files []string, err error) {
	entries, err := os.ReadDir(root)
	if err != nil {
		return nil, err
	}
	for _, e := range entries {
		local := strings.HasPrefix(e.Name(), ".") || e.Name() == clusterState
		if !local && !e.IsDir() && slices.Contains(settings, filepath.Ext(e.Name())) {
			files = append(files, filepath.Join(root, e.Name()))
		}
	}
	data := filepath.Join(root, "data")
	if !exists(data) || exists(filepath.Join(data, clusterDatabase)) {
		return files, nil
	}
	err = fs.WalkDir(os.DirFS(data), ".", func(name string, e fs.DirEntry, err error) error {
		if len(files) > maxScanned {
			return errors.New("too many files")
		}
		if err == nil && !e.IsDir() && filepath.Ext(name) != ".pyc" {
			files = append(files, filepath.Join(data, name))
		}
		return err
	})
	return files, err
}

func exists(name string) bool {
	_, err := os.Stat(name)
	return err == nil
}

func totalSize(files []string) (size int64) {
	for _, name := range files {
		if info, err := os.Stat(name); err == nil {
			size += info.Size()
		}
	}
	return size
}

// copyRegular copies a file, unless it is a special one, which could block.
func copyRegular(w io.Writer, name string) (size int64, err error) {
	if info, err := os.Stat(name); err != nil || !info.Mode().IsRegular() {
		return 0, fmt.Errorf("%s is not a regular file", name)
	}
	f, err := os.Open(name)
	if err != nil {
		return 0, err
	}
	defer f.Close()
	return io.Copy(w, f)
}
