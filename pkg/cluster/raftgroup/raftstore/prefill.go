package raftstore

import "github.com/cockroachdb/pebble/v2/vfs"

// prefillStep is how much a write-ahead log grows at a time.
const prefillStep = 64 << 10

var prefillZeros [prefillStep]byte

// prefillFS fills a write-ahead log with zeros before records are written to it. A sync of a file that has grown must also
// persist the new length, which doubles its time; with prefilling, few syncs have to. Pebble's preallocation does not avoid that
// cost. Its reuse of old files does, but only once there are some. Pebble reads zeros as the end of a log.
type prefillFS struct{ vfs.FS }

const walCategory = "pebble-wal"

func (fs prefillFS) Create(name string, c vfs.DiskWriteCategory) (vfs.File, error) {
	f, err := fs.FS.Create(name, c)
	if err != nil || c != walCategory {
		return f, err
	}
	return &prefillFile{File: f}, nil
}

func (fs prefillFS) ReuseForWrite(oldname, newname string, c vfs.DiskWriteCategory) (vfs.File, error) {
	f, err := fs.FS.ReuseForWrite(oldname, newname, c)
	if err != nil || c != walCategory {
		return f, err
	}
	info, err := f.Stat()
	if err != nil {
		f.Close()
		return nil, err
	}
	return &prefillFile{File: f, end: info.Size()}, nil
}

func (fs prefillFS) Unwrap() vfs.FS { return fs.FS }

// prefillFile is written sequentially from its start, by one goroutine.
type prefillFile struct {
	vfs.File
	at, end int64 // where the next record goes, and the file's length
}

func (f *prefillFile) Write(p []byte) (int, error) {
	for f.at+int64(len(p)) > f.end {
		n, err := f.File.WriteAt(prefillZeros[:], f.end)
		f.end += int64(n)
		if err != nil {
			return 0, err
		}
	}
	n, err := f.File.Write(p)
	f.at += int64(n)
	return n, err
}
