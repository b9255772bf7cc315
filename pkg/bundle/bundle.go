// Package bundle collects what is needed to find out what is wrong with a cluster, without its secrets:
//
//	w := bundle.NewWriter(out) // a tar.gz
//	w.Add(bundle.Process{Name: "node-1", Settings: cfg, Status: status, LogFile: "node-1.log", KeyFiles: keys}.Files()...)
//	err := w.Close()
//
// Each process scrubs what it tells, because it knows its own keys; see Scrubber. It knows no role. Whatever assembles a
// process may import it, and whoever collects.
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
	Name string // with / between folders
	Data []byte
}

// maxLog is how much of a log's end is told, in bytes.
const maxLog = 1 << 20

// Process is what one process tells of itself.
type Process struct {
	Name     string
	Version  string
	Settings any    // a struct; of its exported fields those are told that are texts, numbers and the like
	Status   any    // its status page
	LogFile  string // "" = it has none
	KeyFiles []string
}

// Files returns it without secrets.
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

// settings returns what JSON can say of a configuration; nil = nothing.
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
		if v.Type().Elem().Kind() == reflect.Uint8 { // as numbers no scrubber would know it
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

// Add writes files; Close tells of errors.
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

// Close ends the archive. The error is the first that there was.
func (w *Writer) Close() error {
	if w.err != nil {
		return w.err
	}
	return errors.Join(w.archive.Close(), w.compressed.Close())
}
