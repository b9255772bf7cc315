package systest

import (
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"

	"teahouse/deploy/internal/checkout"
)

// writers lists the source directories whose code writes to data directories. That code must use pkg/base/durable, because a crash can corrupt
// a file that is rewritten in place.
var writers = []string{"node", "gateway", "registry", "pkg/cluster/raftgroup", "pkg/cluster/token", "pkg/cluster/link", "pkg/store/gormstore", "deploy/cluster"}

// writing lists the functions of package os that create or replace a file. keyfile.OpenPrivate counts too.
var writing = []string{"WriteFile", "Create", "OpenFile", "Rename", "Link", "Symlink", "Truncate"}

// inPlace lists the allowed direct calls of the functions in writing: it maps "file function" to the reason.
var inPlace = map[string]string{
	"deploy/cluster/child.go OpenFile":                      "logs are appended to",
	"deploy/cluster/keys.go OpenFile":                       "a lock without content",
	"deploy/cluster/roles.go OpenFile":                      "a profile",
	"node/shard/scriptpool/os_linux.go WriteFile":           "a setting of the kernel in /proc",
	"node/storage/backup/take.go OpenFile":                  "a lock without content",
	"node/storage/backup/take.go Rename":                    "a finished and synced backup gets its name",
	"pkg/store/gormstore/replace.go Rename":                 "whole databases are set aside or put in place",
	"pkg/store/gormstore/snapshot.go OpenFile":              "an empty file with a private mode, which SQLite fills",
	"pkg/cluster/raftgroup/raftstore/vacate.go Rename":      "a restore sets the data aside, name by name",
	"pkg/store/gormstore/dsn.go OpenFile":                   "it only reads",
	"pkg/store/gormstore/sqlite.go OpenPrivate":             "SQLite's own files, which it only wants to find with their modes",
	"pkg/cluster/raftgroup/raftstore/disk.go Rename":        "what counts as lost is set aside, name by name",
	"pkg/cluster/raftgroup/raftstore/snapshots.go OpenFile": "it only syncs or discards a snapshot that Raft is writing",
}

// writes scans the writers' Go files below root, and returns each use of a writing function as "file function".
func writes(t *testing.T, root string) (found []string) {
	t.Helper()
	for _, path := range checkout.Files(t, root, ".go", writers...) {
		if strings.HasSuffix(path, "_test.go") {
			continue
		}
		file, err := parser.ParseFile(token.NewFileSet(), filepath.Join(root, path), nil, parser.SkipObjectResolution)
		if err != nil {
			t.Fatal(err)
		}
		name := osName(file)
		ast.Inspect(file, func(n ast.Node) bool {
			if s, ok := n.(*ast.SelectorExpr); ok {
				if x, ok := s.X.(*ast.Ident); ok && (x.Name == name && slices.Contains(writing, s.Sel.Name) || s.Sel.Name == "OpenPrivate") {
					if use := fmt.Sprintf("%s %s", path, s.Sel.Name); !slices.Contains(found, use) {
						found = append(found, use)
					}
				}
			}
			return true
		})
	}
	return found
}

// osName returns the name under which a file imports package os, or "".
func osName(file *ast.File) string {
	for _, spec := range file.Imports {
		if path, _ := strconv.Unquote(spec.Path.Value); path == "os" {
			if spec.Name != nil {
				return spec.Name.Name
			}
			return "os"
		}
	}
	return ""
}

func TestFilesArePutInPlace(t *testing.T) {
	t.Parallel()
	found := writes(t, "../..")
	for _, use := range found {
		if inPlace[use] == "" {
			t.Errorf("%s: files of a data folder are written by pkg/base/durable; or say in this test why not", use)
		}
	}
	for use := range inPlace { // finding every allowed use also shows that the scan works
		if !slices.Contains(found, use) {
			t.Errorf("%s is not there any more", use)
		}
	}
}
