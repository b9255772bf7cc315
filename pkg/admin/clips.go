package admin

import (
	"net/http"
	"strings"

	"teahouse/pkg/store"
)

// forClips is the path prefix at which moderators read clips.
const forClips = prefix + "clips/"

// clip serves GET clips/ID from the bucket of clips. The query is dropped, so no other operation of the object store can be reached.
func (s *Server) clip(w http.ResponseWriter, r *http.Request) {
	id := strings.TrimPrefix(r.URL.Path, forClips)
	if id == "" || r.Method != http.MethodGet {
		answer(w, nil, badRequest("want GET "+forClips+"ID"))
		return
	}
	r = r.Clone(r.Context())
	r.URL.Path, r.URL.RawQuery = forObjects+"/objects/"+store.ClipsBucket+"/"+id, ""
	w.Header().Set("Content-Security-Policy", "sandbox") // an S3 client may have stored HTML there
	s.objects(w, r)
}
