package process

import (
	"fmt"
	"io"
	"os"
	"sync"

	"github.com/cespare/xxhash/v2"
)

// Checksum identifies the content of the running executable. It is "" on a system without /proc, where the file at the executable's
// path may have been replaced. The first call reads the whole file.
func Checksum() string { return ownChecksum() }

var ownChecksum = sync.OnceValue(func() string { return checksumOf("/proc/self/exe") })

func checksumOf(path string) string {
	f, err := os.Open(path)
	if err != nil {
		return ""
	}
	defer f.Close()
	sum := xxhash.New()
	if _, err := io.Copy(sum, f); err != nil {
		return ""
	}
	return fmt.Sprintf("%016x", sum.Sum64())
}
