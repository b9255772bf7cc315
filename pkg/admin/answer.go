package admin

import (
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"mime"
	"net/http"

	"teahouse/pkg/admin/operator"
	"teahouse/pkg/base/textfile"
	"teahouse/pkg/cluster/link"
	"teahouse/pkg/wire"
	"teahouse/pkg/wire/wirepb"
)

// maxBody limits a request body, in bytes. Nodes have the same limit for queues.json. Only settings, with their files in base64, may be larger.
const maxBody, maxSettingsBody = 256 << 10, 5 << 20

// problem is an error response in the format of RFC 9457.
type problem struct {
	Title  string `json:"title"`
	Status int    `json:"status"`
	Code   string `json:"code,omitempty"` // the cluster's error code, if it rejected the request
	Detail string `json:"detail,omitempty"`
}

func (p problem) Error() string { return p.Detail }

func badRequest(detail string) problem { return problem{Status: http.StatusBadRequest, Detail: detail} }

func (p problem) write(w http.ResponseWriter) {
	p.Title = http.StatusText(p.Status)
	w.Header().Set("Content-Type", "application/problem+json")
	w.WriteHeader(p.Status)
	json.NewEncoder(w).Encode(p)
}

// body reads a request's JSON body. Requiring that content type keeps out cross-site HTML forms.
func body(w http.ResponseWriter, r *http.Request) ([]byte, error) {
	if kind, _, err := mime.ParseMediaType(r.Header.Get("Content-Type")); err != nil || kind != "application/json" {
		return nil, problem{Status: http.StatusUnsupportedMediaType, Detail: "the request body must have Content-Type application/json"}
	}
	limit := int64(maxBody)
	if r.URL.Path == prefix+rpcPath(link.MethodSettings) {
		limit = maxSettingsBody
	}
	text, err := io.ReadAll(http.MaxBytesReader(w, r.Body, limit))
	if _, long := errors.AsType[*http.MaxBytesError](err); long {
		return nil, problem{Status: http.StatusRequestEntityTooLarge, Detail: fmt.Sprintf("the request body exceeds %d bytes", limit)}
	}
	if err == nil && len(text) == 0 {
		err = errors.New("the request body is empty")
	}
	if err != nil {
		return nil, badRequest(err.Error())
	}
	return text, nil
}

// decode rejects unknown fields, so that a request with a misspelled dry_run is not executed.
func decode(text []byte, to any) error {
	if err := textfile.JSON("", text, to, textfile.JSONOptions{}); err != nil {
		return badRequest(err.Error())
	}
	return nil
}

// Answer writes out as JSON, or err as an error response. It is for handlers added by Config.Also.
func Answer(w http.ResponseWriter, out any, err error) { answer(w, out, err) }

func answer(w http.ResponseWriter, out any, err error) {
	if err != nil {
		problemOf(err).write(w)
		return
	}
	w.Header().Set("Content-Type", "application/json")
	if file, ok := out.(json.RawMessage); ok { // keep the file's formatting
		w.Write(file)
		return
	}
	json.NewEncoder(w).Encode(out)
}

func problemOf(err error) problem {
	if p, ok := errors.AsType[problem](err); ok {
		return p
	}
	if r, ok := errors.AsType[operator.Refusal](err); ok {
		return problem{Status: wire.HTTPStatus(r.Code), Code: r.Code.String(), Detail: r.Detail}
	}
	if errors.Is(err, operator.ErrNoLeader) {
		return problem{Status: http.StatusServiceUnavailable, Code: wirepb.Code_NOT_LEADER.String(), Detail: err.Error()}
	}
	return problem{Status: http.StatusBadGateway, Detail: err.Error()}
}
