package host

import (
	"fmt"

	"github.com/spf13/pflag"

	"teahouse/pkg/base/setting"
)

// MatchLimits bound correspondence matches while this node leads the coordinator. Zero fields take the defaults of state.Limits.
type MatchLimits struct {
	Cluster, Shard, Address int
	TransferRate            int   // limit on the matches moved between shards per second
	ShardBytes              int64 // limit on the memory of one shard's matches; the value on the shard's leader applies
}

// AddFlags adds the flags of the limits.
func (l *MatchLimits) AddFlags(f *pflag.FlagSet) {
	f.IntVar(&l.Cluster, "max-matches", 0, "maximum `NUMBER` of correspondence matches in the cluster, apart from --max-tables; the coordinator's leader replicates its value (default 200000)")
	f.IntVar(&l.Shard, "max-shard-matches", 0, "maximum `NUMBER` of correspondence matches in a shard; replicated like --max-matches (default 100000)")
	f.Int64Var(&l.ShardBytes, "max-shard-match-bytes", 0, "`BYTES` of memory of a shard's correspondence matches at which its leader accepts no more (default 512MiB)")
	f.IntVar(&l.Address, "max-address-matches", 0, "maximum `NUMBER` of correspondence seats and tickets that players have asked for from one client address; replicated like --max-matches (default 2000)")
	f.IntVar(&l.TransferRate, "transfer-rate", 0, "maximum `NUMBER` of correspondence matches that move between shards in a second; the value of the coordinator's leader applies (default 500)")
	setting.Cluster(f, setting.Plain, "max-matches", "max-shard-matches", "max-shard-match-bytes", "max-address-matches", "transfer-rate")
	setting.ZeroMeans(f, "max-matches", "200000")
	setting.ZeroMeans(f, "max-shard-matches", "100000")
	setting.ZeroMeans(f, "max-shard-match-bytes", fmt.Sprint(512<<20))
	setting.ZeroMeans(f, "max-address-matches", "2000")
	setting.ZeroMeans(f, "transfer-rate", "500")
}

// Validate names a limit that is out of range.
func (l MatchLimits) Validate() error {
	const most = 1 << 24
	for _, limit := range []struct {
		flag  string
		value int
	}{{"max-matches", l.Cluster}, {"max-shard-matches", l.Shard}, {"max-address-matches", l.Address}, {"transfer-rate", l.TransferRate}} {
		if limit.value < 0 || limit.value > most {
			return fmt.Errorf("--%s %d: must be between 1 and %d", limit.flag, limit.value, most)
		}
	}
	if l.ShardBytes < 0 {
		return fmt.Errorf("--max-shard-match-bytes %d: must not be negative", l.ShardBytes)
	}
	return nil
}
