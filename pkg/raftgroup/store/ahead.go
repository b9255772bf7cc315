package store

import "github.com/cockroachdb/pebble/v2/vfs"

// aheadStep is by how much a write-ahead log grows at a time.
const aheadStep = 64 << 10

var aheadZeros [aheadStep]byte

// aheadFS fills a write-ahead log with zeros before records are written into it. A sync of a file that has become
// longer also has to write down its new length, which takes as long again; this way hardly any has to. Pebble only
// reserves the space, which does not spare it that, and uses old files again, which does, but only once there are some.
// It reads zeros as the end of a log.
type aheadFS struct{ vfs.FS }

const walCategory = "pebble-wal"

func (fs aheadFS) Create(name string, c vfs.DiskWriteCategory) (vfs.File, error) {
	f, err := fs.FS.Create(name, c)
	if err != nil || c != walCategory {
		return f, err
	}
	return &aheadFile{File: f}, nil
}

func (fs aheadFS) ReuseForWrite(oldname, newname string, c vfs.DiskWriteCategory) (vfs.File, error) {
	f, err := fs.FS.ReuseForWrite(oldname, newname, c)
	if err != nil || c != walCategory {
		return f, err
	}
	info, err := f.Stat()
	if err != nil {
		f.Close()
		return nil, err
	}
	return &aheadFile{File: f, end: info.Size()}, nil
}

func (fs aheadFS) Unwrap() vfs.FS { return fs.FS }

// aheadFile is written from its beginning on, by one goroutine.
type aheadFile struct {
	vfs.File
	at, end int64 // where the next record goes, and the file's length
}

func (f *aheadFile) Write(p []byte) (int, error) {
	for f.at+int64(len(p)) > f.end {
		n, err := f.File.WriteAt(aheadZeros[:], f.end)
		f.end += int64(n)
		if err != nil {
			return 0, err
		}
	}
	n, err := f.File.Write(p)
	f.at += int64(n)
	return n, err
}
