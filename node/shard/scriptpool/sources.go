package scriptpool

import (
	"crypto/sha256"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
)

// maxScanned bounds the directory entries that one search for sources visits.
const maxScanned = 5000

// families are the extensions of files that can import each other.
var families = [][]string{{".js", ".mjs", ".cjs", ".jsx", ".ts", ".mts", ".cts", ".tsx"}, {".py"}}

// sources lists the files that a command names, and the files in the same language in and below their directories,
// nearest first. For a command such as "python3 -m quiz" it lists the scripts below the working directory.
func sources(c Command) []string {
	files, _ := scanSources(c)
	return files
}

// scanSources is sources, and reports whether it has visited all directories.
func scanSources(c Command) (files []string, complete bool) {
	var dirs, extensions []string
	for i, arg := range c.Args {
		if info, err := os.Stat(arg); err != nil || !info.Mode().IsRegular() || i == 0 && filepath.IsAbs(arg) && len(c.Args) > 1 {
			continue // not a file, or the interpreter
		}
		files = append(files, filepath.Clean(arg))
		for _, family := range families {
			if slices.Contains(family, filepath.Ext(arg)) {
				dirs, extensions = append(dirs, filepath.Dir(arg)), append(extensions, family...)
			}
		}
	}
	if len(files) == 0 {
		dirs, extensions = []string{"."}, slices.Concat(families...)
	}
	for scanned := 0; len(dirs) > 0 && scanned < maxScanned; dirs = dirs[1:] {
		entries, _ := os.ReadDir(dirs[0])
		scanned += len(entries)
		for _, e := range entries {
			switch name := e.Name(); {
			case strings.HasPrefix(name, ".") || name == "node_modules" || name == "site-packages":
			case e.IsDir():
				dirs = append(dirs, filepath.Join(dirs[0], name))
			case slices.Contains(extensions, filepath.Ext(name)):
				files = append(files, filepath.Join(dirs[0], name))
			}
		}
	}
	slices.Sort(files)
	return slices.Compact(files), len(dirs) == 0
}

// stamp changes when one of the files is saved.
func stamp(files []string) string {
	sum := sha256.New()
	for _, name := range files {
		if info, err := os.Stat(name); err == nil {
			fmt.Fprintln(sum, name, info.Size(), info.ModTime())
		}
	}
	return string(sum.Sum(nil))
}

// fingerprint names the files' contents. It is the same on every node that sees them.
func fingerprint(files []string) string {
	sum := sha256.New()
	for _, name := range files {
		if size, err := copyRegular(sum, name); err == nil {
			fmt.Fprintln(sum, name, size)
		}
	}
	return fmt.Sprintf("%x", sum.Sum(nil)[:6])
}
