package program

import (
	"teahouse/node/settings"
	"teahouse/pkg/cluster/enroll"
	"teahouse/pkg/cluster/peer"
)

// applySettings fills the cluster's flags that the node is not given, from its data directory. Call it again after settings.Import.
func (j *joining) applySettings() error {
	cfg := j.cfg
	cfg.Given, cfg.SeedsSettings = settings.Given(j.flags), j.init
	data := cfg.Data
	if data == "" && cfg.Certs == "" {
		data, _ = enroll.DefaultData(peer.RoleNode) // without one there are no stored settings, and a start says why
	}
	return settings.Apply(data, j.flags)
}
