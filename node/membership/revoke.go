package membership

import (
	"teahouse/node/runtime/service"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/wire/wirepb"
)

// revokeCertificate revokes a certificate across the cluster.
func (n *Node) revokeCertificate(c service.Call[linkpb.Distrust]) {
	m, reply := c.Body, c.Reply
	if !n.ServesCoordinator() {
		reply(&linkpb.Response{Code: wirepb.Code_NOT_LEADER})
		return
	}
	n.coord.Distrust(m.Certificate, func(r *linkpb.Response) {
		if r.Code == wirepb.Code_OK {
			n.log.Warn("certificate revoked", "serial", m.Certificate.GetSerial())
		}
		reply(r)
	})
}
