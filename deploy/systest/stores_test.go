package systest

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"maps"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/minio/minio-go/v7"
	"github.com/minio/minio-go/v7/pkg/credentials"

	"teahouse/deploy/cluster"
	"teahouse/pkg/admin/operator"
	"teahouse/pkg/cluster/peer"
	"teahouse/pkg/game"
	"teahouse/pkg/store"
	"teahouse/pkg/store/blobstore"
	"teahouse/pkg/wire/wirepb"
)

func (r *restoring) backUp(dir string) { r.fromAfar("backup", dir) }

// fromAfar runs the node's backup or restore command with a configuration file that names no data directory, so all objects travel
// over the links.
func (r *restoring) fromAfar(args ...string) string {
	r.Helper()
	keys := cluster.Keys(r.state.Data)
	registry := r.state.Processes[slices.IndexFunc(r.state.Processes, func(p cluster.Process) bool { return p.Role == "registry" })]
	r.must(keys.Issue(peer.RoleNode, "teahouse-backup", peer.Life))
	settings, err := json.Marshal(map[string]any{"node": map[string]any{
		"certs": keys.Certs("node-1"), "db": r.state.Database, "expect": 1, "min-free": 1,
		"registry": "teahouse://" + strings.TrimPrefix(registry.Addresses["registry"], "teahouse://"), "registry-token-file": keys.Registry(),
	}})
	r.must(err)
	file := filepath.Join(r.TempDir(), "teahouse.yaml")
	r.must(os.WriteFile(file, settings, 0o600))
	return r.node(append(args, "--config", file, "--backup-certs", keys.Certs("teahouse-backup"))...)
}

// stores says where to find what fill has stored.
type stores struct {
	owner, friend *correspondent
	replayed      *pairing
	key           store.BucketKey
	clip          string
	challenge     uint64
}

// fill stores something of every kind that an operator or a player can store. replayed must have ended.
func (r *restoring) fill(owner, friend *correspondent, replayed *pairing) (s stores) {
	r.Helper()
	s = stores{owner: owner, friend: friend, replayed: replayed}
	queues := filepath.Join(r.TempDir(), "queues.json")
	r.must(os.WriteFile(queues, []byte(`{"queues": [{"name": "league", "correspondence": true, "modes": [{"name": "small", "game": "gomoku"}]}]}`), 0o600))
	r.admin("queues", "set", queues)
	r.must(owner.AddFriend(r.ctx, friend.Player()))
	r.must(friend.AddFriend(r.ctx, owner.Player()))

	sent, err := owner.SendChallenge(r.ctx, &wirepb.ChallengeSendRequest{Key: 1, Players: []uint64{uint64(friend.Player())}, Play: &wirepb.RoomPlay{Queue: "league"}})
	r.must(err)
	s.challenge = sent.Id

	r.admin("objects", "bucket", "set", "films", "--owner", "studio", "--quota", "1GB")
	s.key, err = operator.Buckets{Ask: operate(r.T, r.state).Objects}.MakeKey(r.ctx, "studio", false)
	r.must(err)
	for seed, name := range map[int]string{1: "small", 7: "in parts"} {
		data := clip(seed)
		_, err := r.s3(s).PutObject(r.ctx, "films", name, bytes.NewReader(data), int64(len(data)), minio.PutObjectOptions{ContentType: "video/webm", PartSize: 5 << 20})
		r.must(err)
	}
	var stored struct{ ID string }
	r.must(json.Unmarshal(r.web(owner, http.MethodPost, "/clips/?title=opening", "\x00\x00\x00\x14ftypisom\x00\x00\x02\x00avc1 and more"), &stored))
	s.clip = stored.ID

	db := r.database(filepath.Join(r.state.Data, "teahouse.db"))
	defer db.Close()
	eventually(r.T, "the replays' move to the object store, and the challenge's row", func() (done bool) {
		const query = "SELECT NOT EXISTS (SELECT 1 FROM archives WHERE pack = 0) AND EXISTS (SELECT 1 FROM carryover WHERE id = ?)"
		r.must(db.QueryRowContext(r.ctx, query, int64(s.challenge)).Scan(&done))
		return done
	})
	return s
}

func (r *restoring) s3(s stores) *minio.Client {
	c, err := minio.New(r.state.Address, &minio.Options{Creds: credentials.NewStaticV4(s.key.Access, s.key.Secret, "")})
	r.must(err)
	return c
}

func (r *restoring) web(p *correspondent, method, path, body string) []byte {
	r.Helper()
	req, err := http.NewRequestWithContext(r.ctx, method, "http://"+r.state.Address+path, strings.NewReader(body))
	r.must(err)
	req.Header.Set("Authorization", "Bearer "+p.Token())
	req.Close = true
	resp, err := http.DefaultClient.Do(req)
	r.must(err)
	defer resp.Body.Close()
	text, err := io.ReadAll(resp.Body)
	if r.must(err); resp.StatusCode/100 != 2 {
		r.Fatalf("%s %s: %s: %s", method, path, resp.Status, text)
	}
	return text
}

// show returns what the APIs show of the stores, by subject.
func (r *restoring) show(s stores) map[string]string {
	r.Helper()
	shown := map[string]string{
		"queues":  r.admin("queues"),
		"buckets": r.admin("objects", "bucket"),
		"keys":    r.admin("objects", "key"),
		"clips":   string(r.web(s.owner, http.MethodGet, "/clips/", "")),
		"clip":    string(r.web(s.friend, http.MethodGet, "/clips/"+s.clip, "")),
	}
	replay, err := s.owner.Archive(r.ctx, game.TableID(s.replayed.id), 1)
	r.must(err)
	shown["replay"] = blobstore.Sum(replay).String()
	challenge, err := s.friend.ShowChallenge(r.ctx, &wirepb.ChallengeRequest{Id: s.challenge})
	r.must(err)
	shown["challenge"] = fmt.Sprint(challenge.GetState(), challenge.GetPlay())
	friends, err := s.owner.Friends(r.ctx)
	r.must(err)
	for _, f := range friends {
		shown["friends"] += fmt.Sprintln(f.GetPlayer(), f.GetName())
	}
	for o := range r.s3(s).ListObjects(r.ctx, "films", minio.ListObjectsOptions{}) {
		r.must(o.Err)
		file, err := r.s3(s).GetObject(r.ctx, "films", o.Key, minio.GetObjectOptions{})
		r.must(err)
		content, err := io.ReadAll(file)
		r.must(err)
		r.must(file.Close())
		shown["file "+o.Key] = fmt.Sprint(o.ETag, o.LastModified, blobstore.Sum(content))
	}
	return shown
}

func (r *restoring) wantShown(s stores, want map[string]string) {
	r.Helper()
	got := r.show(s)
	for _, subject := range slices.Sorted(maps.Keys(want)) {
		if got[subject] != want[subject] || want[subject] == "" {
			r.Errorf("%s: after the restore\n%s\nand before\n%s", subject, got[subject], want[subject])
		}
	}
}
