package store

import "github.com/cockroachdb/pebble/v2/vfs"

// prefillStep is by how much a write-ahead log grows at a time.
const prefillStep = 64 << 10

var prefillZeros [prefillStep]byte

// prefillFS fills a write-ahead log with zeros before records are written into it. A sync of a file that has become
// longer also has to write down its new length, which takes as long again; this way hardly any has to. Pebble only
// reserves the space, which does not spare it that, and uses old files again, which does, but only once there are some.
// It reads zeros as the end of a log.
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

// prefillFile is written from its beginning on, by one goroutine.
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
