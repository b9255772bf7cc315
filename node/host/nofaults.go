//go:build !faults

package host

import (
	"net/http"

	"github.com/cockroachdb/pebble/v2/vfs"
)

func systemLogs() vfs.FS { return vfs.Default }

func (n *node) faults() map[string]http.HandlerFunc { return nil }
