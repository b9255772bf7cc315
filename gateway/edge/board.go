package edge

import (
	"context"
	"strings"

	"teahouse/gateway/dashboard"
	"teahouse/pkg/admin/operator"
)

// own returns this gateway's figures for the dashboard.
func (e *Edge) own() dashboard.Own {
	clients, calls := e.hub.Stats(), e.up.Stats()
	return dashboard.Own{Clients: clients.Sessions, Most: e.door.Stats().MaxConns, Calls: clients.Calls, Resent: calls.Resent, Unknown: calls.Expired, Took: calls.Took}
}

// settings returns this gateway's settings as JSON, without secrets.
func (e *Edge) settings() []byte {
	for _, f := range e.report(context.Background()) {
		if strings.HasSuffix(f.Name, "/settings.json") {
			return f.Data
		}
	}
	return []byte("{}")
}

// note returns a function that writes an operator's action, such as a demo action of the dashboard, to the audit log.
func (e *Edge) note(links *operator.Links) func(context.Context, string) {
	return func(ctx context.Context, done string) {
		if err := links.Note(ctx, done); err != nil {
			e.cfg.Logger.Warn("cannot write an operator action to the audit log; it is recorded only here", "what", done, "error", err)
		}
	}
}

// auditedRestart is restartNow with an entry in the audit log.
func (e *Edge) auditedRestart(links *operator.Links) func(context.Context) (int, error) {
	return func(ctx context.Context) (int, error) {
		e.note(links)(ctx, "gateway restart "+e.name) // write the entry first, because this process may exit after the restart
		return e.restartNow(ctx)
	}
}
