package host

import (
	"context"
	"io"
	"log"
	"net/http"
	"slices"
	"time"

	"teahouse/node/services/admin"
	"teahouse/node/storage/buckets"
	"teahouse/pkg/cluster/passage"
	"teahouse/pkg/cluster/peer"
	"teahouse/pkg/store/blobstore"
)

// makeBuckets creates the S3 endpoint for other applications' objects, if there is an object store.
func (n *node) makeBuckets(store blobstore.Store) (err error) {
	if store == nil {
		return nil
	}
	n.buckets, err = buckets.New(buckets.Config{Names: n.store.Buckets, Objects: store, Leads: n.member.LeadsCoordinator, Note: admin.Describe, Logger: n.log})
	return err
}

// servePassage serves the internal HTTP transport, which carries transfers that are too large for links.
func (n *node) servePassage(ctx context.Context) error {
	clients, operators := buckets.Closed(), buckets.Closed()
	if n.buckets != nil {
		clients, operators = n.buckets.Serve(false), n.admin.AuditedHTTP(n.buckets.Serve(true))
	}
	off := buckets.Off{Clips: slices.Contains(n.cfg.Disable, "clips"), Buckets: slices.Contains(n.cfg.Disable, "buckets")}
	clients, operators = off.Guard(clients, false), off.Guard(operators, true)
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
