package buckets

import (
	"bufio"
	"context"
	"crypto/rand"
	"encoding/json"
	"errors"
	"io"
	"net/http"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"time"
	"unicode"
	"unicode/utf8"

	"teahouse/pkg/cluster/passage"
	"teahouse/pkg/game"
	"teahouse/pkg/store"
	"teahouse/pkg/store/blobstore"
)

const (
	// mostClip limits the bytes of one clip. clipBytes and clipCount limit all clips of a player.
	mostClip, clipBytes, clipCount = 100_000_000, 200_000_000, 10
	// mostTitle is the longest title, in characters.
	mostTitle = 80
	// The initial settings of the clips bucket; operators can change them.
	clipsOwner, clipsQuota, clipsKept = "teahouse", 5_000_000_000, 7 * 24 * time.Hour
	// slowest is the minimum upload rate in bytes per second, after a first minute, because an upload holds memory.
	slowest = 100_000
	// clipGrace is how long a deleted clip still counts toward the player's limits, which limits a player's rate of disk writes.
	clipGrace = time.Minute

	titleHeader = meta + "Title"
)

// Errors for clips use the game protocol's codes, not those of S3.
var (
	errNoClip    = fault{http.StatusNotFound, "NOT_FOUND", "the clip does not exist"}
	errTitle     = fault{http.StatusBadRequest, "BAD_REQUEST", "the title must have 1 to 80 characters and no control characters"}
	errNoVideo   = fault{http.StatusUnsupportedMediaType, "CLIP_INVALID", "the clip must be MP4 or WebM"}
	errLongClip  = fault{http.StatusRequestEntityTooLarge, "CLIP_TOO_LARGE", "the clip exceeds 100 MB"}
	errNoLength  = fault{http.StatusLengthRequired, "BAD_REQUEST", "a clip upload needs a Content-Length header"}
	errClipsFull = fault{http.StatusConflict, "CLIPS_FULL", "the limit of 10 clips or 200 MB per player is reached; delete a clip (it counts for one more minute)"}
	errStoreFull = fault{http.StatusInsufficientStorage, "STORE_FULL", "the cluster has no storage space for clips"}
	errOneAtOnce = fault{http.StatusServiceUnavailable, "BUSY", "this player is already uploading a clip; retry when it has finished"}
)

// clip is the description of a clip that a player gets.
type clip struct {
	ID    string    `json:"id"`
	Title string    `json:"title"`
	Type  string    `json:"type"`
	Size  int64     `json:"size"`
	At    time.Time `json:"at"`
	Ends  time.Time `json:"ends,omitzero"`
}

func clipOf(o store.Object) clip {
	title, err := url.PathUnescape(o.Headers[titleHeader])
	if err != nil { // an operator has stored the header unescaped
		title = o.Headers[titleHeader]
	}
	return clip{ID: o.Name, Title: title, Type: o.Headers["Content-Type"], Size: o.Size, At: o.At.UTC(), Ends: o.Ends.UTC()}
}

// forPlayer returns the player for whom a gateway makes a clip request. The gateway strips that header from clients' requests.
func forPlayer(r *http.Request) (game.PlayerID, bool) {
	player, err := strconv.ParseUint(r.Header.Get(passage.Asker), 10, 64)
	return game.PlayerID(player), err == nil && strings.HasPrefix(r.URL.Path, game.ClipsPath)
}

// clips answers a player's request. A clip's name begins with its owner's ID and cannot be guessed, so any player that knows it may watch.
func (s *Server) clips(a *request, player game.PlayerID) (err error) {
	a.name = strings.TrimPrefix(a.r.URL.Path, game.ClipsPath)
	if _, _, a.in, _, err = s.look(a.r.Context(), "", store.ClipsBucket); err != nil {
		return err
	}
	if a.in.ID == 0 { // the bucket is not cached: it is missing, or another node has just created it
		if a.in, err = s.clipsBucket(a.r.Context()); err != nil {
			return err
		}
		s.awaitCaches(a.r.Context()) // moderators and S3 clients find the bucket only in a node's cache
	}
	reads := a.r.Method == http.MethodGet || a.r.Method == http.MethodHead
	switch {
	case a.name == "" && reads:
		return s.listClips(a, player)
	case a.name == "" && a.r.Method == http.MethodPost:
		return s.putClip(a, player)
	case reads:
		return s.getClip(a)
	case a.r.Method == http.MethodDelete && strings.HasPrefix(a.name, store.ClipsOf(player)):
		return s.deleteClip(a)
	}
	return errNoClip
}

// clipsBucket returns the clips bucket, and creates it on first use.
func (s *Server) clipsBucket(ctx context.Context) (store.Bucket, error) {
	for made := false; ; made = true {
		all, err := s.cfg.Names.Buckets(ctx)
		if err != nil {
			return store.Bucket{}, err
		}
		if i := slices.IndexFunc(all, func(b store.Bucket) bool { return b.Name == store.ClipsBucket }); i >= 0 {
			return all[i], nil
		}
		if made || len(all) >= mostBuckets {
			return store.Bucket{}, errStoreFull
		}
		if err := s.cfg.Names.ChangeBucket(ctx, s.newBucket(store.ClipsBucket), store.BucketChange{}); err != nil {
			return store.Bucket{}, err
		}
	}
}

func (s *Server) listClips(a *request, player game.PlayerID) error {
	all, err := s.cfg.Names.Objects(a.r.Context(), a.in.ID, store.ClipsOf(player), "", clipCount)
	if err != nil {
		return err
	}
	slices.SortFunc(all, func(a, b store.Object) int { return b.At.Compare(a.At) })
	clips := make([]clip, len(all))
	for i, o := range all {
		clips[i] = clipOf(o)
	}
	tell(a.w, http.StatusOK, "application/json", map[string]any{"clips": clips, "mostSize": mostClip, "mostTotal": clipBytes, "mostClips": clipCount})
	return nil
}

func (s *Server) putClip(a *request, player game.PlayerID) error {
	title, size := a.r.URL.Query().Get("title"), a.r.ContentLength
	switch {
	case title == "" || !utf8.ValidString(title) || utf8.RuneCountInString(title) > mostTitle || strings.ContainsFunc(title, unicode.IsControl):
		return errTitle
	case size < 0: // the size is needed to check the player's limits before the upload
		return errNoLength
	case size > mostClip:
		return errLongClip
	}
	if _, already := s.uploaders.LoadOrStore(player, nil); already {
		return errOneAtOnce
	}
	defer s.uploaders.Delete(player)
	if err := http.NewResponseController(a.w).SetReadDeadline(time.Now().Add(time.Minute + time.Duration(size/slowest)*time.Second)); err != nil {
		return err
	}
	body := bufio.NewReader(a.r.Body)
	head, err := body.Peek(int(min(size, sniffed)))
	if err != nil {
		return cut(err)
	}
	kind := videoType(head)
	if kind == "" {
		return errNoVideo
	}
	a.r = a.r.WithContext(a.r.Context()) // a copy, because net/http still uses the original's Body
	a.r.Body = io.NopCloser(body)

	now, share := s.cfg.Now(), store.Allowance{Prefix: store.ClipsOf(player), Objects: clipCount, Bytes: clipBytes}
	o, err := s.cfg.Names.OpenWithin(a.detached(), store.Object{Bucket: a.in.ID, Name: share.Prefix + rand.Text(), Size: size, At: now, Ends: now.Add(leaseFor)}, share)
	if err != nil {
		return err
	}
	o, p, err := s.receive(a, a.r.Body, size, o, store.Part{Number: 1, At: now})
	if err != nil {
		return err
	}
	if o, err = s.publish(a, o, p, map[string]string{"Content-Type": kind, titleHeader: url.PathEscape(title)}); err != nil {
		return err
	}
	s.clipped.Add(1)
	a.w.Header().Set("Location", game.ClipsPath+o.Name)
	tell(a.w, http.StatusCreated, "application/json", clipOf(o))
	return nil
}

func (s *Server) getClip(a *request) error {
	o, err := s.find(a)
	if err != nil {
		return err
	}
	kind := o.Headers["Content-Type"]
	if kind != mp4 && kind != webm || !o.Ends.IsZero() && o.Ends.Before(s.cfg.Now()) {
		return errNoClip
	}
	if strings.Contains(a.r.Header.Get("Range"), ",") { // refuse multiple ranges: video players never send them, and each would cost a read
		return fault{http.StatusRequestedRangeNotSatisfiable, "BAD_REQUEST", "ask for one range at a time"}
	}
	a.w.Header().Set("Content-Type", kind)
	a.w.Header().Set("Cache-Control", "private, no-cache")
	return s.send(a, o)
}

func (s *Server) deleteClip(a *request) error {
	o, err := s.find(a)
	if err == nil {
		err = s.cfg.Names.Remove(a.r.Context(), o, s.cfg.Now().Add(clipGrace))
	}
	if err == nil {
		a.w.WriteHeader(http.StatusNoContent)
	}
	return err
}

// refuseClip answers a player's failed clip request, with the game protocol's error codes instead of those of S3.
func (s *Server) refuseClip(a *request, err error) {
	s.refused.Add(1)
	f := faultOf(err)
	switch {
	case errors.Is(err, store.ErrAllowance):
		f = errClipsFull
	case errors.Is(err, store.ErrQuota), errors.Is(err, blobstore.ErrFull):
		f = errStoreFull
	case f == errNoKey, f == errNoUpload:
		f = errNoClip
	case f == errUnavailable:
		f.code = "UNAVAILABLE"
		if !errors.Is(err, context.Canceled) {
			s.cfg.Logger.Warn("object request failed", "bucket", store.ClipsBucket, "verb", a.r.Method, "error", err)
		}
	case f.status == http.StatusServiceUnavailable:
		f.code = "BUSY"
	case f.status == http.StatusBadRequest:
		f.code = "BAD_REQUEST"
	}
	a.w.Header().Del("ETag")
	problem(a.w, f)
}

// problem writes an error in the format of the gateway's HTTP API.
func problem(w http.ResponseWriter, f fault) {
	tell(w, f.status, "application/problem+json", map[string]any{"title": http.StatusText(f.status), "status": f.status, "code": f.code, "detail": f.detail})
}

func tell(w http.ResponseWriter, status int, kind string, body any) {
	w.Header().Set("Content-Type", kind)
	w.Header().Set("Cache-Control", "no-store")
	w.WriteHeader(status)
	json.NewEncoder(w).Encode(body)
}
