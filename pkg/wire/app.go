package wire

import "strings"

// MethodApp stands for all custom RPCs in the table of methods.
const MethodApp = AppPrefix + "*"

// AppPrefix begins the method name of every custom RPC.
const AppPrefix = "app."

// maxAppName limits the part of a custom RPC's name after AppPrefix, in bytes.
const maxAppName = 60

// IsApp reports whether method is a valid name for a custom RPC.
func IsApp(method string) bool {
	name, ok := strings.CutPrefix(method, AppPrefix)
	return ok && name != "" && len(name) <= maxAppName && !strings.ContainsFunc(name, func(r rune) bool {
		return (r < 'a' || r > 'z') && (r < '0' || r > '9') && r != '_' && r != '-' && r != '.'
	})
}
