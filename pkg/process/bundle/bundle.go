// Package bundle builds a support bundle: the data needed to diagnose a cluster, without its secrets.
//
//	w := bundle.NewWriter(out) // a tar.gz
//	w.Add(bundle.Process{Name: "node-1", Settings: cfg, Status: status, LogFile: "node-1.log", KeyFiles: keys}.Files()...)
//	err := w.Close()
//
// Each process scrubs its own files, because only it knows its keys; see Scrubber. The package is independent of roles. Packages
// that assemble a process or collect a bundle may import it.
package bundle

import (
	"archive/tar"
	"compress/gzip"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"reflect"
	"time"
)

// File is a part of a bundle.
type File struct {
	Name string // slash-separated path
	Data []byte
}

// maxLog is the number of bytes included from the end of a log.
const maxLog = 1 << 20

// Process is one process's contribution to a bundle.
type Process struct {
	Name     string
	Version  string
	Settings any    // a struct; its exported fields of plain types (strings, numbers and so on) are included
	Status   any    // the content of its status endpoint
	LogFile  string // "" = the process logs to standard error
	KeyFiles []string
}

// Files returns the process's files, scrubbed of secrets.
func (p Process) Files() []File {
	scrub := NewScrubber(p.KeyFiles)
	files := []File{
		{p.Name + "/version.txt", []byte(p.Version + "\n")},
		{p.Name + "/settings.json", asJSON(settings(reflect.ValueOf(p.Settings)))},
		{p.Name + "/status.json", asJSON(p.Status)},
		{p.Name + "/log.txt", Log(p.LogFile)},
	}
	for i := range files {
		files[i].Data = scrub.Scrub(files[i].Data)
	}
	return files
}

func asJSON(v any) []byte {
	text, err := json.MarshalIndent(v, "", "  ")
	if err != nil {
		return []byte(err.Error())
	}
	return text
}

// Log returns the end of a log file, or says why there is none. It may hold secrets.
func Log(file string) []byte {
	if file == "" {
		return []byte("this process has no log file: its lines go to standard error\n")
	}
	text, err := tail(file)
	if err != nil {
		return []byte(err.Error() + "\n")
	}
	return text
}

func tail(file string) ([]byte, error) {
	f, err := os.Open(file)
	if err != nil {
		return nil, err
	}
	defer f.Close()
	info, err := f.Stat()
	if err != nil {
		return nil, err
	}
	if !info.Mode().IsRegular() {
		return nil, fmt.Errorf("%s is not a regular file", file)
	}
	return io.ReadAll(io.NewSectionReader(f, max(0, info.Size()-maxLog), maxLog))
}

// settings converts a configuration to a value that JSON can encode, or to nil if it must be omitted.
func settings(v reflect.Value) any {
	if !v.IsValid() {
		return nil
	}
	if text, ok := v.Interface().(fmt.Stringer); ok && v.Kind() != reflect.Pointer && v.Kind() != reflect.Interface {
		return text.String()
	}
	switch v.Kind() {
	case reflect.Struct:
		all := make(map[string]any)
		for i := range v.NumField() {
			if field := v.Type().Field(i); field.IsExported() {
				if value := settings(v.Field(i)); value != nil {
					all[field.Name] = value
				}
			}
		}
		return all
	case reflect.Slice:
		if v.Type().Elem().Kind() == reflect.Uint8 { // the scrubber would not recognize a key written as numbers
			return fmt.Sprintf("%d bytes", v.Len())
		}
		all := []any{}
		for i := range v.Len() {
			all = append(all, settings(v.Index(i)))
		}
		return all
	case reflect.Pointer, reflect.Interface, reflect.Func, reflect.Chan, reflect.Map, reflect.UnsafePointer, reflect.Array:
		return nil
	}
	return v.Interface()
}

// Writer writes files as a tar.gz.
type Writer struct {
	compressed *gzip.Writer
	archive    *tar.Writer
	err        error
}

// NewWriter begins an archive.
func NewWriter(w io.Writer) *Writer {
	compressed := gzip.NewWriter(w)
	return &Writer{compressed: compressed, archive: tar.NewWriter(compressed)}
}

// Add writes files. Close reports any error.
func (w *Writer) Add(files ...File) {
	for _, f := range files {
		if w.err == nil {
			w.err = w.archive.WriteHeader(&tar.Header{Name: "teahouse/" + f.Name, Mode: 0o600, Size: int64(len(f.Data)), ModTime: time.Now()})
		}
		if w.err == nil {
			_, w.err = w.archive.Write(f.Data)
		}
	}
}

// Close finishes the archive and returns the first error that occurred.
func (w *Writer) Close() error {
	if w.err != nil {
		return w.err
	}
	return errors.Join(w.archive.Close(), w.compressed.Close())
}
