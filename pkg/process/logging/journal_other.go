//go:build !linux

package logging

import "os"

// fileID is only needed where systemd runs.
func fileID(*os.File) (id string, ok bool) { return "", false }
