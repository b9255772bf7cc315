// Package setting annotates the flags that are a server's settings. Each function follows the flag's declaration and completes its help:
//
//	f.StringVar(&c.AccessLog, "access-log", "", "`FILE` that gets one line for each connection")
//	setting.DescribeDefault(f, "access-log", "off")
//
// Package process reads the annotations to decide which values a setting accepts.
package setting

import "github.com/spf13/pflag"

// The keys in pflag.Flag.Annotations.
const (
	// DefaultAnnotation holds the description of the default.
	DefaultAnnotation = "teahouse/default"
	// AlwaysOnAnnotation marks a setting that cannot be switched off.
	AlwaysOnAnnotation = "teahouse/always-on"
)

// DescribeDefault describes a default that is not a value, such as "the system's CAs". The setting accepts the description, or its
// first clause, as that default.
func DescribeDefault(set *pflag.FlagSet, name, description string) {
	set.Lookup(name).Usage += " (default: " + description + ")"
	set.SetAnnotation(name, DefaultAnnotation, []string{description})
}

// DescribeDefaultPath is DescribeDefault for a file or directory that is always in use, such as "acme in --certs".
func DescribeDefaultPath(set *pflag.FlagSet, name, description string) {
	DescribeDefault(set, name, description)
	set.SetAnnotation(name, AlwaysOnAnnotation, []string{"true"})
}

// MarkRequired marks a setting that has no default. The server checks that it is given.
func MarkRequired(set *pflag.FlagSet, name string) {
	set.Lookup(name).Usage += " (required)"
	set.SetAnnotation(name, AlwaysOnAnnotation, []string{"true"})
}
