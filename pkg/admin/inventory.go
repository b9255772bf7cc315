package admin

import (
	"encoding/json"
	"net/http"
	"strings"

	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
)

// versionedInventory is the body of a backend's write, and of the responses to its reads and writes.
type versionedInventory struct {
	Inventory json.RawMessage `json:"inventory"`
	Version   string          `json:"version"`
}

func inventoryRoutes(mux *http.ServeMux, cluster Cluster) {
	ask := func(w http.ResponseWriter, r *http.Request, method string, in versionedInventory) {
		valid := func(text string) string { return strings.ToValidUTF8(text, "?") }
		req := &linkpb.Inventory{Player: valid(r.PathValue("player")), Game: valid(r.PathValue("game")), Json: in.Inventory, Version: in.Version}
		reply := new(linkpb.Inventory)
		err := cluster.Ask(r.Context(), method, req, reply)
		answer(w, versionedInventory{reply.Json, reply.Version}, err)
	}
	mux.HandleFunc("GET "+prefix+"players/{player}/inventories/{game}", func(w http.ResponseWriter, r *http.Request) {
		ask(w, r, link.MethodReadInventory, versionedInventory{})
	})
	mux.HandleFunc("PUT "+prefix+"players/{player}/inventories/{game}", func(w http.ResponseWriter, r *http.Request) {
		var in versionedInventory
		if err := decodeBody(w, r, &in); err != nil {
			answer(w, nil, err)
			return
		}
		ask(w, r, link.MethodWriteInventory, in)
	})
}
