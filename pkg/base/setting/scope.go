package setting

import (
	"strconv"

	"github.com/spf13/pflag"
)

// The keys in pflag.Flag.Annotations.
const (
	machineAnnotation = "teahouse/machine"
	clusterAnnotation = "teahouse/cluster" // holds the Traits
	zeroAnnotation    = "teahouse/zero"
	filledAnnotation  = "teahouse/filled"
)

// Traits describe the value of a cluster setting. They can be combined.
type Traits uint

// Plain is a value that may be shown, and must be equal on all nodes.
const Plain Traits = 0

const (
	// Secret keeps the value, or the content of its file, out of all output and backups.
	Secret Traits = 1 << iota
	// File means that each value is a path, optionally after "URL=", and that the file's content is what counts.
	File
	// DSN is a database's address, or file:FILE with one. The files that it names belong to it.
	DSN
	// Store is the address of an object store.
	Store
	// Unordered is a list in which order and repetitions mean nothing.
	Unordered
	// Uncompared means that different values can be equivalent, such as two accounts, so that a difference is no fault.
	Uncompared
)

// Credential is a secret that may differ between nodes, each of which proves its own by connecting.
const Credential = Secret | Uncompared

// Has reports whether t includes any of these traits.
func (t Traits) Has(traits Traits) bool { return t&traits != 0 }

// Machine declares that each node has its own value of these flags.
func Machine(set *pflag.FlagSet, names ...string) {
	for _, name := range names {
		set.SetAnnotation(name, machineAnnotation, []string{"true"})
	}
}

// Cluster declares that these flags belong to the cluster: a node that is not given one takes the cluster's value.
func Cluster(set *pflag.FlagSet, traits Traits, names ...string) {
	for _, name := range names {
		set.SetAnnotation(name, clusterAnnotation, []string{strconv.FormatUint(uint64(traits), 10)})
	}
}

// IsMachine reports whether Machine has declared the flag.
func IsMachine(f *pflag.Flag) bool { return f.Annotations[machineAnnotation] != nil }

// OfCluster returns what Cluster has declared.
func OfCluster(f *pflag.Flag) (traits Traits, declared bool) {
	for _, text := range f.Annotations[clusterAnnotation] {
		n, err := strconv.ParseUint(text, 10, 0)
		return Traits(n), err == nil
	}
	return Plain, false
}

// ZeroMeans declares the value for which a cluster setting's zero stands, written as the flag prints it.
func ZeroMeans(set *pflag.FlagSet, name, value string) {
	set.SetAnnotation(name, zeroAnnotation, []string{value})
}

// Zero returns what ZeroMeans has declared, or "".
func Zero(f *pflag.Flag) string {
	for _, value := range f.Annotations[zeroAnnotation] {
		return value
	}
	return ""
}

// MarkFilled records that a flag has the cluster's value. shown describes that value without a secret.
func MarkFilled(set *pflag.FlagSet, name, shown string) {
	set.SetAnnotation(name, filledAnnotation, []string{shown})
}

// Filled returns what MarkFilled has recorded.
func Filled(f *pflag.Flag) (shown string, filled bool) {
	for _, shown := range f.Annotations[filledAnnotation] {
		return shown, true
	}
	return "", false
}
