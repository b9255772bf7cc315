package logging

import (
	"fmt"
	"os"
	"syscall"
)

// fileID returns a file's device and inode in the format of JOURNAL_STREAM.
func fileID(file *os.File) (id string, ok bool) {
	info, err := file.Stat()
	if err != nil {
		return "", false
	}
	stat := info.Sys().(*syscall.Stat_t)
	return fmt.Sprintf("%d:%d", stat.Dev, stat.Ino), true
}
