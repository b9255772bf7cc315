package httpapi

import (
	"encoding/xml"
	"net/http"
	"strings"

	"teahouse/pkg/cluster/passage"
)

// forObjects is the path prefix of the S3 endpoint.
const forObjects = "/objects/"

// forwardRoom is the memory that a request reserves while it is forwarded to a node, in bytes.
const forwardRoom = 2 * passage.Copied

// sandbox sets the security headers for uploaded content, which must not run scripts or act as a page of this origin.
func (a *ask) sandbox() {
	a.secure()
	a.w.Header().Set("Content-Security-Policy", "default-src 'none'; sandbox")
}

// signed reports whether a request comes from an S3 client. The path does not show that, because some clients cannot be configured
// with the prefix forObjects.
func signed(r *http.Request) bool { return sigV4(r) || otherSignature(r) || s3Preflight(r) }

func sigV4(r *http.Request) bool {
	return strings.HasPrefix(r.Header.Get("Authorization"), "AWS4-HMAC-SHA256 ") || strings.Contains(r.URL.RawQuery, "X-Amz-Signature=")
}

// otherSignature recognizes Signature Versions 2 and 4A.
func otherSignature(r *http.Request) bool {
	header := r.Header.Get("Authorization")
	return strings.HasPrefix(header, "AWS ") || strings.HasPrefix(header, "AWS4-ECDSA-") || strings.Contains(r.URL.RawQuery, "AWSAccessKeyId=")
}

// s3Preflight recognizes the CORS preflight of an S3 request. Browsers do not sign it.
func s3Preflight(r *http.Request) bool {
	return r.Method == http.MethodOptions && r.ContentLength == 0 &&
		(strings.HasPrefix(r.URL.Path, forObjects) || strings.Contains(strings.ToLower(r.Header.Get("Access-Control-Request-Headers")), "x-amz-date"))
}

// s3Writer corrects the headers of a node's response after the proxy has merged them with the gateway's.
type s3Writer struct{ http.ResponseWriter }

func (w s3Writer) WriteHeader(status int) {
	h := w.Header()
	for name, values := range h {
		switch {
		case strings.HasPrefix(name, "X-Amz-Meta-"): // undo net/http's capitalization, because SDKs pass the name to applications unchanged
			delete(h, name)
			h[strings.ToLower(name)] = values
		case name == "Access-Control-Allow-Origin": // browsers reject a response with two values
			h[name] = values[:1]
		case name == "Cross-Origin-Resource-Policy": // the bucket's policy replaces the gateway's
			h[name] = values[len(values)-1:]
		}
	}
	w.ResponseWriter.WriteHeader(status)
}

func (w s3Writer) Unwrap() http.ResponseWriter { return w.ResponseWriter }

// continueEmpty sends 100 Continue for an empty body, which net/http omits. Without it, botocore (the AWS CLI and boto3)
// applies this response's status to the next one on the connection, and loses that one's headers.
func (a *ask) continueEmpty() {
	if w, ok := a.w.(*counted); ok && a.r.ContentLength == 0 && a.r.ProtoAtLeast(1, 1) && names(a.r.Header, "Expect", "100-continue") {
		w.ResponseWriter.WriteHeader(http.StatusContinue) // only the final status is counted
	}
}

// object forwards an S3 request to the nodes, which hold the access keys. If they accept its signature, the request is refunded
// to the address's rate limit.
func (s *Server) object(a *ask) {
	h := a.w.Header()
	a.continueEmpty()
	a.sandbox()
	chunked := len(a.r.TransferEncoding) > 0
	switch {
	case s.cfg.Objects == nil:
		a.fault(http.StatusNotImplemented, "NotImplemented", "object storage is disabled on this gateway")
		return
	case otherSignature(a.r) && !sigV4(a.r):
		a.last()
		a.fault(http.StatusBadRequest, "InvalidRequest", "the request is not signed with Signature Version 4; configure the client for SigV4 (AWS4-HMAC-SHA256)")
		return
	case !signed(a.r):
		a.last()
		a.fault(http.StatusForbidden, "AccessDenied", "the request is not signed; use Signature Version 4 (SigV4)")
		return
	case chunked && a.r.Header.Get("X-Amz-Decoded-Content-Length") == "":
		a.last()
		a.fault(http.StatusLengthRequired, "MissingContentLength", "the request needs a Content-Length header")
		return
	case !a.from.from.Hold(forwardRoom):
		a.last()
		h.Set("Retry-After", "1")
		a.fault(http.StatusServiceUnavailable, "SlowDown", "too many requests from this address are in progress; retry later")
		return
	}
	defer a.from.from.Hold(-forwardRoom)
	a.broken = !passage.Forward{
		To:     s.cfg.Objects,
		Change: func(out *http.Request) { out.Header.Del("Cookie") },
		Answered: func(status int) {
			a.sandbox()
			if chunked {
				h.Set("Connection", "close") // a proxy in front of the gateway may disagree about where the body ends
			}
			// Refund the request to the rate limit if the node has accepted its signature. Nodes answer a preflight without checking one.
			if a.r.Method != http.MethodOptions && status != http.StatusForbidden && status != http.StatusBadRequest && status < http.StatusInternalServerError {
				a.from.from.Known()
			}
		},
		Failed: func(err error) {
			s.cfg.Logger.Debug("no node responded to an object request", "request", a.id, "error", err)
			a.last()
			h.Set("Retry-After", "1")
			a.fault(http.StatusServiceUnavailable, "ServiceUnavailable", "no node answered the request; retry later")
		},
	}.Serve(s3Writer{a.w}, a.r)
}

// fault refuses a request with an error in S3's XML format.
func (a *ask) fault(status int, code, detail string) {
	text, err := xml.Marshal(struct {
		XMLName                  xml.Name `xml:"Error"`
		Code, Message, RequestId string
	}{Code: code, Message: detail, RequestId: a.id})
	if err != nil {
		panic(err) // cannot happen: strings always encode
	}
	a.write(status, "application/xml", text)
}
