package cluster

import (
	"context"
	"encoding/json"
	"path/filepath"

	"teahouse/pkg/cluster/peer"
	"teahouse/pkg/process/bundle"
)

// report returns the bundle files that running nodes cannot supply: the logs of all processes, including dead ones, the status
// of the other roles, and the state file.
func (s State) report(ctx context.Context) (files []bundle.File) {
	keys := Keys(s.Data)
	scrub := bundle.NewScrubber([]string{keys.Token(), keys.Registry(), filepath.Join(s.Data, peer.AuthorityFile)}, s.Token, s.StatusToken)
	add := func(name string, text []byte) {
		files = append(files, bundle.File{Name: name, Data: scrub.Scrub(text)})
	}
	for _, p := range s.Processes {
		add("local/"+p.Name+".log", bundle.Log(filepath.Join(s.Data, logsFolder, p.Name+".log")))
		if p.Role == roleNode || !p.Runs() || p.Addresses["status"] == "" {
			continue
		}
		var page json.RawMessage
		if err := s.Pages().Read(ctx, p.Addresses["status"], &page); err != nil {
			page = []byte(err.Error())
		}
		add("local/"+p.Name+".status.json", page)
	}
	s.Token, s.StatusToken, s.Database = "", "", redactDSN(s.Database)
	text, err := json.MarshalIndent(s, "", "  ")
	if err != nil {
		text = []byte(err.Error())
	}
	add("local/state.json", text)
	return files
}
