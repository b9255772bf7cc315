package httpapi

import (
	"bytes"
	"encoding/json"
	"errors"
	"io"
	"mime"
	"net/http"
	"net/url"
	"slices"
	"strconv"
	"time"

	"google.golang.org/protobuf/encoding/protojson"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"
	"google.golang.org/protobuf/reflect/protoregistry"

	"teahouse/gateway/session"
	"teahouse/pkg/base/utf8json"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/wire"
	"teahouse/pkg/wire/wirepb"
)

// method returns the handler for one of the protocol's methods.
func (s *Server) method(m wire.Method) func(*ask) {
	request, reply := messageType(m.HTTP.Request), messageType(m.HTTP.Response)
	return func(a *ask) {
		if s.forgedRead(a, m) {
			s.rejectOrigin(a, a.r.Header.Get("Origin"))
			return
		}
		large := m.Name == wirepb.MethodArchiveUpload || m.Name == wire.MethodApp && (a.r.ContentLength < 0 || a.r.ContentLength > maxBody)
		req := &linkpb.Request{Method: m.Name, Session: a.from.id}
		most := int64(maxBody)
		if large { // authenticate before reading, and allow only a few at once
			if !s.authenticate(a, m, req) {
				a.last()
				return
			}
			select {
			case s.files <- struct{}{}:
				defer func() { <-s.files }()
			default:
				a.last()
				a.refuse(wirepb.Code_BUSY, "too many uploads in progress: try again in a moment")
				return
			}
		}
		switch m.Name {
		case wirepb.MethodArchiveUpload:
			most = maxFile
		case wire.MethodApp:
			most = maxApp
		case wirepb.MethodInventoryChange:
			most = maxBody + utf8json.MaxGrowth*game.MaxInventory
		case wirepb.MethodAuthOidc, wirepb.MethodAuthExchange:
			most = maxIDToken
		}
		in := request.New().Interface()
		err := a.read(in, most)
		if call, ok := in.(*wirepb.AppRequest); ok && err == nil {
			err = a.addressApp(req, call)
		}
		if err != nil {
			a.unread(err)
			return
		}
		if oidc, ok := in.(*wirepb.HttpOidc); ok && oidc.Name == "" {
			oidc.Name = a.keptName(oidc.IdToken)
		}
		payload, err := proto.Marshal(in)
		if err != nil {
			a.refuse(wirepb.Code_BAD_REQUEST, err.Error())
			return
		}
		switch m.Name {
		case wirepb.MethodAuthResume:
			s.resume(a)
			return
		case wirepb.MethodAuthLogout:
			s.logout(a)
			return
		case wirepb.MethodAuthExchange: // each call causes a request to the identity provider
			if !a.from.from.Login() {
				a.refuse(wirepb.Code_TOO_OFTEN, "too many logins from this address: wait a moment")
				return
			}
		}
		if m.Login {
			oidc, _ := in.(*wirepb.HttpOidc)
			s.login(a, m, payload, oidc.GetLink() || m.Name == wirepb.MethodAuthRegister && a.shown() != "")
			return
		}
		if !m.HTTP.Anybody && !large && !s.authenticate(a, m, req) {
			return
		}
		if slices.Contains(m.Handling.GetAttach(), wirepb.Handling_ORIGIN) && !a.from.from.Trusted() {
			req.Origin = session.Origin(a.addr)
		}
		req.Payload = payload
		out := reply.New().Interface()
		if refusal := s.call(a, req, m.Scope, out); refusal != nil {
			a.refuse(refusal.Code, refusal.Detail)
			return
		}
		if exchanged, ok := out.(*wirepb.ExchangeReply); ok {
			a.keepName(exchanged)
		}
		s.reply(a, out)
	}
}

// forgedRead reports whether a page of another origin has sent a GET in its visitor's name, as with an image. The page cannot read the
// response, but the call would count against the limits of the visitor's address or login. A link that the visitor follows is allowed.
func (s *Server) forgedRead(a *ask, m wire.Method) bool {
	byAddress := slices.Contains(m.Handling.GetAttach(), wirepb.Handling_ORIGIN)
	byCookie := !m.HTTP.Anybody && a.bearer(tokenPrefix) == ""
	inVisitorsName := byAddress || byCookie
	followsLink := a.r.Header.Get("Sec-Fetch-Dest") == "document"
	return m.HTTP.Verb == http.MethodGet && inVisitorsName && !followsLink && s.crossOrigin(a, a.r.Header)
}

// authenticate verifies the request's token and adds the player to req. On failure it sends the refusal and returns false.
func (s *Server) authenticate(a *ask, m wire.Method, req *linkpb.Request) bool {
	verify := s.reader
	if m.HTTP.Verb != http.MethodGet {
		verify = s.cfg.Verifier.Verify
	}
	claims, refusal := s.verifyToken(a, verify)
	if refusal != nil {
		a.refuse(refusal.Code, refusal.Detail)
		return false
	}
	req.Player, req.Family = claims.Player, session.FamilyOf(claims)
	return true
}

// messageType returns the type of a protocol message. All of them are compiled into the binary.
func messageType(d protoreflect.MessageDescriptor) protoreflect.MessageType {
	t, err := protoregistry.GlobalTypes.FindMessageByName(d.FullName())
	if err != nil {
		panic(err)
	}
	return t
}

// call sends req to the nodes and decodes the answer into out, or returns the refusal.
func (s *Server) call(a *ask, req *linkpb.Request, scope wirepb.Scope, out proto.Message) (refusal *linkpb.Response) {
	answered := make(chan *linkpb.Response, 1)
	method := req.Method
	s.cfg.Upstream.Call(req, scope, func(r *linkpb.Response) { answered <- r })
	var r *linkpb.Response
	select {
	case r = <-answered:
	case <-a.r.Context().Done():
		return &linkpb.Response{Code: wirepb.Code_OUTCOME_UNKNOWN, Detail: "the request was canceled"}
	}
	if r.Code == wirepb.Code_OK && proto.Unmarshal(r.Payload, out) != nil {
		r = &linkpb.Response{Code: wirepb.Code_INTERNAL, Detail: "the node sent a malformed reply"}
	}
	if r.Code == wirepb.Code_INTERNAL {
		s.cfg.Logger.Warn("a call over HTTP failed", "request", a.id, "method", method, "detail", r.Detail)
	}
	if r.Code == wirepb.Code_SERVER_FULL { // admission's code for a Bye, which HTTP does not have
		return &linkpb.Response{Code: wirepb.Code_BUSY, Detail: r.Detail}
	}
	if r.Code == wirepb.Code_OK {
		return nil
	}
	return r
}

// binary is the media type with which a client asks for protobuf responses. The web client does, because decoding ProtoJSON
// would make it load more code.
const binary = "application/protobuf"

// reply answers with a message.
func (s *Server) reply(a *ask, m proto.Message) {
	if a.r.Header.Get("Accept") == binary {
		body, err := proto.Marshal(m)
		if err != nil {
			a.refuse(wirepb.Code_INTERNAL, "cannot encode the response")
			return
		}
		a.write(http.StatusOK, binary, body)
		return
	}
	text, err := protojson.MarshalOptions{EmitDefaultValues: true}.Marshal(m)
	var body bytes.Buffer
	if err == nil {
		err = json.Compact(&body, text) // protojson puts in spaces that differ from build to build
	}
	if err != nil {
		a.refuse(wirepb.Code_INTERNAL, "cannot encode the response")
		return
	}
	a.json(http.StatusOK, body.Bytes())
}

var (
	errKind = errors.New("the body is not application/json")
	errLong = errors.New("the body is too long")
)

// read decodes the request's message from the query, or for a POST from the body, which may have up to most bytes.
func (a *ask) read(to proto.Message, most int64) error {
	if a.r.Method != http.MethodPost {
		return fromQuery(a.r.URL.RawQuery, to)
	}
	if a.r.URL.RawQuery != "" {
		return errors.New("send the parameters in the body, not in the URL")
	}
	if a.r.ContentLength > most {
		return errLong
	}
	body, err := io.ReadAll(io.LimitReader(a.pacedBody(), most+1)) // a chunked body states no length
	if err != nil {
		return errors.New("the body ended early")
	}
	if int64(len(body)) > most {
		return errLong
	}
	// Clear the read deadline, because the call may take longer than the body was allowed to.
	if err := http.NewResponseController(a.w).SetReadDeadline(time.Time{}); err != nil {
		return err
	}
	if len(body) == 0 {
		return nil
	}
	if kind, _, err := mime.ParseMediaType(a.r.Header.Get("Content-Type")); err != nil || kind != "application/json" {
		return errKind
	}
	return protojson.Unmarshal(body, to)
}

// fromQuery decodes a query whose parameters are the JSON names of fields. Values are passed as strings, which ProtoJSON also
// accepts for numbers, except for true and false in bool fields.
func fromQuery(query string, to proto.Message) error {
	values, err := url.ParseQuery(query)
	if err != nil {
		return err
	}
	fields := make(map[string]any)
	for name, all := range values {
		if len(all) > 1 {
			return errors.New("a query parameter is repeated")
		}
		fields[name] = all[0]
		f := to.ProtoReflect().Descriptor().Fields().ByJSONName(name)
		literal := all[0] == "true" || all[0] == "false"
		if literal && f != nil && f.Kind() == protoreflect.BoolKind {
			fields[name] = all[0] == "true"
		}
		if n, err := strconv.ParseUint(all[0], 10, 32); err == nil && f != nil && f.Kind() == protoreflect.Uint32Kind {
			fields[name] = n // a room's code is displayed with leading zeros, which JSON forbids
		}
	}
	body, err := json.Marshal(fields)
	if err != nil {
		return err
	}
	return protojson.Unmarshal(body, to)
}

func (a *ask) unread(err error) {
	switch err {
	case errLong:
		a.last()
		a.problem(http.StatusRequestEntityTooLarge, err.Error())
	case errKind:
		a.problem(http.StatusUnsupportedMediaType, err.Error())
	default:
		a.refuse(wirepb.Code_BAD_REQUEST, err.Error())
	}
}
