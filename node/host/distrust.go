package host

import (
	"google.golang.org/protobuf/proto"

	"teahouse/pkg/link/linkpb"
	"teahouse/pkg/wire/wirepb"
)

// distrust makes a certificate worthless for the whole cluster.
func (n *node) distrust(req *linkpb.Request, reply func(*linkpb.Response)) {
	m := new(linkpb.Distrust)
	if err := proto.Unmarshal(req.Payload, m); err != nil {
		reply(&linkpb.Response{Code: wirepb.Code_BAD_REQUEST, Detail: err.Error()})
		return
	}
	if !n.servesCoordinator() {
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
