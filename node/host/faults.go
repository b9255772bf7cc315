//go:build faults

package host

import (
	"net/http"

	"github.com/cockroachdb/pebble/v2/vfs"

	"teahouse/pkg/base/value"
	"teahouse/pkg/cluster/faultfs"
)

// systemLogs is the operating system's file system, through which faults reach the Raft logs.
func systemLogs() vfs.FS { return faultfs.New() }

// faults lets a caller with the status endpoint's token inject faults into this node's log store:
//
//	POST /fault kind=error|stall|full|low|none [for=2s]
//
// It exists only in builds with the tag "faults".
func (n *node) faults() map[string]http.HandlerFunc {
	logs, faulty := n.cfg.Machine.Logs.(*faultfs.FS)
	if !faulty {
		return nil // a simulation has its own disk
	}
	return map[string]http.HandlerFunc{"POST /fault": func(w http.ResponseWriter, r *http.Request) {
		var fault faultfs.Fault
		fault.Kind = faultfs.Kind(r.FormValue("kind"))
		var err error
		if text := r.FormValue("for"); text != "" {
			fault.For, err = value.Duration(text)
		}
		if err == nil {
			err = fault.Validate()
		}
		if err != nil {
			http.Error(w, err.Error(), http.StatusBadRequest)
			return
		}
		n.log.Warn("a fault is injected into the log store", "fault", fault.Kind, "for", fault.For)
		// Answer first, because the fault may end the process at once.
		w.WriteHeader(http.StatusNoContent)
		if err := http.NewResponseController(w).Flush(); err != nil {
			n.log.Warn("cannot reply to a fault injection request", "err", err)
		}
		logs.Inject(fault)
	}}
}
