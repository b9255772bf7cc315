// Package settingfile carries a setting to another machine together with the files that it names:
//
//	s, err := settingfile.Read("hidden-words", linkpb.Setting_FILES, false, []string{"words.txt"}) // where the files are
//	values, files := settingfile.Place(s, "/var/lib/teahouse/settings")                            // on a node
//
// The admin command and nodes import it.
package settingfile

import (
	"fmt"
	"io"
	"net/url"
	"os"
	"path/filepath"
	"regexp"
	"strings"

	"teahouse/pkg/base/keyfile"
	"teahouse/pkg/base/textfile"
	"teahouse/pkg/cluster/link/linkpb"
)

// MaxBytes limits a cluster's settings, with all their files, so that they fit into one message.
const MaxBytes = 3 << 20

var (
	// issuer matches the start of a value of the form URL=FILE.
	issuer = regexp.MustCompile(`^https?://[^?=@]+=`)
	// tlsFile matches a parameter of a DSN that names a file.
	tlsFile = regexp.MustCompile(`[?&]ssl-(?:ca|cert|key)=[^&]*`)
)

// Read returns a flag's values with the content of their files. The files of a secret must be private. No error quotes a value that may
// be a secret.
func Read(name string, form linkpb.Setting_Form, secret bool, values []string) (*linkpb.Setting, error) {
	s := &linkpb.Setting{Name: name, Form: form}
	for _, value := range values {
		var err error
		switch form {
		case linkpb.Setting_FILES:
			prefix := issuer.FindString(value)
			err = addFile(s, value[len(prefix):], secret)
			value = prefix
		case linkpb.Setting_DSN:
			value, err = readDSN(s, value)
		case linkpb.Setting_STORE:
			value, err = absolute(value, "folder:")
		}
		if err != nil {
			return nil, fmt.Errorf("--%s: %w", name, err)
		}
		s.Values = append(s.Values, value)
	}
	return s, nil
}

func addFile(s *linkpb.Setting, path string, secret bool) error {
	content, err := readFile(path, secret)
	s.Files = append(s.Files, content)
	return err
}

func readFile(path string, secret bool) ([]byte, error) {
	info, err := os.Stat(path)
	switch {
	case err != nil:
		return nil, err
	case !info.Mode().IsRegular(): // reading a pipe would take its content from the node
		return nil, fmt.Errorf("%s is not a regular file", path)
	case info.Size() > MaxBytes:
		return nil, fmt.Errorf("%s is too large: all cluster settings together may have %d bytes", path, MaxBytes)
	case secret:
		return keyfile.ReadPrivate(path, MaxBytes)
	}
	f, err := os.Open(path)
	if err != nil {
		return nil, err
	}
	defer f.Close()
	return io.ReadAll(io.LimitReader(f, MaxBytes))
}

// readDSN returns the DSN that a value of --db stands for, and adds its files to s.
func readDSN(s *linkpb.Setting, dsn string) (_ string, err error) {
	if path, isFile := strings.CutPrefix(dsn, "file:"); isFile {
		raw, err := readFile(path, true)
		if err != nil {
			return "", err
		}
		if dsn, err = textfile.Secret(path, raw); err != nil {
			return "", err
		}
	}
	if !strings.HasPrefix(dsn, "mysql:") {
		return absolute(dsn, "sqlite:")
	}
	dsn = replaceFiles(dsn, func(parameter, escaped string) string {
		var path string
		if err == nil {
			path, err = url.QueryUnescape(escaped)
		}
		if err == nil {
			err = addFile(s, path, parameter == "ssl-key")
		}
		return "-"
	})
	return dsn, err
}

// replaceFiles replaces each path in the parameters of a DSN.
func replaceFiles(dsn string, with func(parameter, path string) string) string {
	query := strings.LastIndex(dsn, "?")
	if query < 0 {
		return dsn
	}
	return dsn[:query] + tlsFile.ReplaceAllStringFunc(dsn[query:], func(match string) string {
		parameter, path, _ := strings.Cut(match, "=")
		if path == "" {
			return match
		}
		return parameter + "=" + with(parameter[1:], path)
	})
}

// absolute makes the path of an address with this prefix independent of the working directory.
func absolute(address, prefix string) (string, error) {
	path, has := strings.CutPrefix(address, prefix)
	if !has || path == "" {
		return address, nil
	}
	path, err := filepath.Abs(path)
	return prefix + path, err
}

// Place returns the values of a setting's flag, and by their paths in dir the files that those values need. The paths do not depend on
// the files' content, so that a running node can reload a changed file.
func Place(s *linkpb.Setting, dir string) (values []string, files map[string][]byte) {
	files = make(map[string][]byte)
	next := 0
	nextFile := func() string {
		path := filepath.Join(dir, fmt.Sprint(s.Name, ".", next+1))
		if next < len(s.Files) { // otherwise the reader reports the missing file
			files[path] = s.Files[next]
		}
		next++
		return path
	}
	for _, value := range s.GetValues() {
		switch {
		case s.Form == linkpb.Setting_FILES:
			value = issuer.FindString(value) + nextFile()
		case s.Form == linkpb.Setting_DSN && !strings.HasPrefix(value, "sqlite:"):
			path := filepath.Join(dir, s.Name)
			files[path] = []byte(replaceFiles(value, func(_, _ string) string { return url.QueryEscape(nextFile()) }))
			value = "file:" + path
		}
		values = append(values, value)
	}
	return values, files
}
