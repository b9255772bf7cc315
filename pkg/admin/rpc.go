package admin

import (
	"context"
	"encoding/json"
	"net/http"
	"strings"

	"google.golang.org/protobuf/encoding/protojson"
	"google.golang.org/protobuf/proto"

	"teahouse/pkg/cluster/link"
)

func rpcPath(method string) string { return "rpc/" + strings.TrimPrefix(method, "cluster.") }

// rpcRoutes serves each published method at POST rpc/NAME, with its messages as JSON.
func rpcRoutes(mux *http.ServeMux, cluster Cluster, methods []link.Method) {
	for _, m := range methods {
		if m.Request == nil {
			continue
		}
		mux.HandleFunc("POST "+prefix+rpcPath(m.Name), func(w http.ResponseWriter, r *http.Request) {
			req, reply := m.Request.ProtoReflect().New().Interface(), m.Reply.ProtoReflect().New().Interface()
			text, err := body(w, r)
			if err == nil {
				if err = protojson.Unmarshal(text, req); err != nil {
					err = badRequest(err.Error())
				}
			}
			if err == nil {
				err = cluster.Ask(r.Context(), m.Name, req, reply)
			}
			if err == nil {
				hideInventories(w, reply)
				text, err = protojson.MarshalOptions{UseProtoNames: true, EmitDefaultValues: true}.Marshal(reply)
			}
			answer(w, json.RawMessage(text), err)
		})
	}
}

// Ask is as in operator.Links.
func (c Client) Ask(ctx context.Context, method string, req, reply proto.Message) error {
	text, err := protojson.Marshal(req)
	if err != nil {
		return err
	}
	var out json.RawMessage
	if err := c.do(ctx, http.MethodPost, rpcPath(method), text, &out); err != nil {
		return err
	}
	return protojson.UnmarshalOptions{DiscardUnknown: true}.Unmarshal(out, reply)
}
