package host

import (
	"cmp"
	"context"
	"io"
	"log"
	"net/http"
	"time"

	"teahouse/node/buckets"
	"teahouse/pkg/blobstore"
	"teahouse/pkg/game"
	"teahouse/pkg/passage"
	"teahouse/pkg/peer"
	"teahouse/pkg/wire/wirepb"
)

// makeBuckets makes the door for other projects' objects, if there is a store for them.
func (n *node) makeBuckets(store blobstore.Store) (err error) {
	if store == nil {
		return nil
	}
	n.buckets, err = buckets.New(buckets.Config{Names: n.store, Objects: store, Leads: n.leadsCoordinator, Note: n.noteObjects, Logger: n.log})
	return err
}

// noteObjects notes what an operator has changed, as audited does for links.
func (n *node) noteObjects(r *http.Request, what string, failed error) {
	who := passage.From(r.Context())
	d := game.Deed{Cluster: n.birth.Cluster, At: time.Now(), Who: who.Name, From: cmp.Or(r.Header.Get(passage.Asker), who.Addr), What: what, Outcome: wirepb.Code_OK.String()}
	if failed != nil {
		d.Outcome, d.Detail = wirepb.Code_BAD_REQUEST.String(), failed.Error()
	}
	n.log.Info("operator action", "who", d.Who, "from", d.From, "what", d.What, "outcome", d.Outcome)
	ctx, cancel := context.WithTimeout(context.WithoutCancel(r.Context()), noteWithin)
	defer cancel()
	if err := n.store.Note(ctx, d, deedsKept); err != nil {
		n.log.Error("cannot write the audit log; this line is the only record of the action", "error", err)
	}
}

// servePassage answers what is too large for links.
func (n *node) servePassage(ctx context.Context) error {
	clients, operators := buckets.Closed(), buckets.Closed()
	if n.buckets != nil {
		clients, operators = n.buckets.Serve(false), n.buckets.Serve(true)
	}
	server := &http.Server{
		ReadHeaderTimeout: 10 * time.Second, IdleTimeout: time.Minute, ConnContext: passage.Context, ErrorLog: log.New(io.Discard, "", 0),
		Handler: http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			switch who := passage.From(r.Context()); who.Role {
			case peer.RoleAdmin:
				operators.ServeHTTP(w, r)
			case peer.RoleGateway:
				clients.ServeHTTP(w, r)
			default:
				http.Error(w, "a "+who.Role+" is not permitted to call this route", http.StatusForbidden)
			}
		}),
	}
	defer context.AfterFunc(ctx, func() { server.Close() })()
	if err := server.Serve(passage.Listen(n.port)); ctx.Err() == nil {
		return err
	}
	return nil
}
