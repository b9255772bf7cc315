package buckets

import "net/http"

// Off says which uses of the object store are disabled: players' clips, S3 buckets, or both.
type Off struct{ Clips, Buckets bool }

// Guard rejects requests for a disabled use. An operator can still list, download and delete the objects that were stored before.
func (o Off) Guard(next http.Handler, operator bool) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		_, clip := forPlayer(r)
		clip = clip && !operator
		switch {
		case clip && o.Clips:
			problem(w, fault{http.StatusNotFound, "UNKNOWN_METHOD", "clips are disabled on this server"})
		case !clip && o.Buckets && (!operator || r.Method == http.MethodPut || r.Method == http.MethodPost):
			refusal(w, fault{http.StatusNotImplemented, "NotImplemented", "object storage is disabled because the nodes run with --disable buckets"})
		default:
			next.ServeHTTP(w, r)
		}
	})
}
