//go:build !linux

package child

import "syscall"

// dieWithParent does nothing: the parent-death signal is used only on Linux.
func dieWithParent(*syscall.SysProcAttr, bool) {}
