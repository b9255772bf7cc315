package setting

import (
	"testing"

	"github.com/spf13/pflag"
)

func TestDeclarations(t *testing.T) {
	set := pflag.NewFlagSet("", pflag.ContinueOnError)
	for _, name := range []string{"zone", "db", "undeclared"} {
		set.String(name, "", "")
	}
	Machine(set, "zone")
	Cluster(set, Credential|DSN, "db")
	ZeroMeans(set, "db", "none")
	MarkFilled(set, "db", "hidden")
	set.VisitAll(func(f *pflag.Flag) {
		traits, ofCluster := OfCluster(f)
		shown, filled := Filled(f)
		isDB := f.Name == "db"
		if IsMachine(f) != (f.Name == "zone") || ofCluster != isDB || traits.Has(Secret) != isDB || traits.Has(File) {
			t.Errorf("%s: the machine's: %t; the cluster's: %t, with %b", f.Name, IsMachine(f), ofCluster, traits)
		}
		if (Zero(f) == "none") != isDB || filled != isDB || (shown == "hidden") != isDB {
			t.Errorf("%s: zero means %q; filled with %q", f.Name, Zero(f), shown)
		}
	})
}
