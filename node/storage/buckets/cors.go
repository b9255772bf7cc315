package buckets

import (
	"encoding/xml"
	"fmt"
	"net/http"
	"slices"
	"strconv"
	"strings"

	"teahouse/pkg/store"
)

// mostRules and mostCORS (bytes) limit a bucket's CORS configuration, which every node keeps in memory.
const mostRules, mostCORS = 100, 16 << 10

type corsConfiguration struct {
	XMLName xml.Name   `xml:"CORSConfiguration"`
	Space   string     `xml:"xmlns,attr"`
	Rules   []corsRule `xml:"CORSRule"`
}

type corsRule struct {
	ID            string `xml:",omitempty"`
	AllowedOrigin []string
	AllowedMethod []string
	AllowedHeader []string
	ExposeHeader  []string
	MaxAgeSeconds *int
}

func (r corsRule) validate() error {
	if len(r.AllowedOrigin) == 0 || len(r.AllowedMethod) == 0 || r.MaxAgeSeconds != nil && *r.MaxAgeSeconds < 0 {
		return fault{http.StatusBadRequest, "MalformedXML", "a CORS rule needs an AllowedOrigin and an AllowedMethod, and MaxAgeSeconds must not be negative"}
	}
	refuse := func(format, value string) error {
		return fault{http.StatusBadRequest, "InvalidRequest", fmt.Sprintf(format, value)}
	}
	for _, method := range r.AllowedMethod {
		if !allowed("GET HEAD PUT POST DELETE", method) {
			return refuse("AllowedMethod %.60q must be GET, HEAD, PUT, POST or DELETE", method)
		}
	}
	for _, pattern := range slices.Concat(r.AllowedOrigin, r.AllowedHeader) {
		if pattern == "" || strings.Count(pattern, "*") > 1 || strings.ContainsAny(pattern, " \t\r\n,") || strings.HasSuffix(pattern, "/") {
			return refuse("%.60q must be one origin (without a path) or one header name, with at most one *", pattern)
		}
	}
	for _, name := range r.ExposeHeader {
		if !headerName(name) {
			return refuse("ExposeHeader %.60q must be one header name", name)
		}
	}
	return nil
}

// corsRules parses the stored configurations. putCORS has validated them; one that does not parse allows nothing.
func corsRules(buckets []store.Bucket) map[string][]corsRule {
	all := make(map[string][]corsRule)
	for _, b := range buckets {
		var c corsConfiguration
		if b.CORS != "" && xml.Unmarshal([]byte(b.CORS), &c) == nil {
			all[b.Name] = c.Rules
		}
	}
	return all
}

func (s *Server) getCORS(a *request) error {
	all, err := s.cfg.Names.Buckets(a.r.Context()) // not the cache: another node may just have changed it
	if err != nil {
		return err
	}
	rules := corsRules(slices.DeleteFunc(all, func(b store.Bucket) bool { return b.ID != a.in.ID }))[a.in.Name]
	if rules == nil {
		return fault{http.StatusNotFound, "NoSuchCORSConfiguration", "the bucket has no CORS configuration"}
	}
	answer(a.w, http.StatusOK, corsConfiguration{Space: space, Rules: rules})
	return nil
}

func (s *Server) putCORS(a *request) error {
	var in corsConfiguration
	if err := a.document(&in, "CORSConfiguration", "CORSRule*", "CORSRule/ID", "CORSRule/MaxAgeSeconds",
		"CORSRule/AllowedOrigin*", "CORSRule/AllowedMethod*", "CORSRule/AllowedHeader*", "CORSRule/ExposeHeader*"); err != nil {
		return err
	}
	for _, rule := range in.Rules {
		if err := rule.validate(); err != nil {
			return err
		}
	}
	text, err := xml.Marshal(corsConfiguration{Space: space, Rules: in.Rules})
	if err != nil || len(in.Rules) == 0 || len(in.Rules) > mostRules || len(text) > mostCORS {
		return fault{http.StatusBadRequest, "MalformedXML", "a CORS configuration must have 1 to 100 rules and at most 16 KiB"}
	}
	return s.setCORS(a, string(text))
}

func (s *Server) deleteCORS(a *request) error {
	if err := s.setCORS(a, ""); err != nil {
		return err
	}
	a.w.WriteHeader(http.StatusNoContent)
	return nil
}

func (s *Server) setCORS(a *request, document string) error {
	err := s.cfg.Names.SetBucketCORS(a.r.Context(), a.in.ID, document)
	if err == nil {
		s.awaitCaches(a.r.Context())
	}
	return err
}

// rules returns the cached CORS rules of the request's bucket. The caller need not be authenticated.
func (s *Server) rules(a *request) ([]corsRule, error) {
	bucket, _ := splitPath(a.r.URL.Path)
	if _, _, _, _, err := s.look(a.r.Context(), "", bucket); err != nil {
		return nil, err
	}
	s.book.mu.Lock()
	defer s.book.mu.Unlock()
	return s.book.cors[bucket], nil
}

// allowOrigin adds the CORS headers to a response. It runs before authentication, so that a page can read errors too.
func (s *Server) allowOrigin(a *request) {
	rules, _ := s.rules(a) // admit reports the error
	if len(rules) == 0 {
		return
	}
	a.w.Header().Add("Vary", "Origin")
	a.w.Header().Set("Cross-Origin-Resource-Policy", "cross-origin") // for <img> and <video>, which send no Origin
	a.grant(rules, a.r.Method, nil)
}

func (s *Server) preflight(a *request) error {
	method := a.r.Header.Get("Access-Control-Request-Method")
	if a.r.Header.Get("Origin") == "" || method == "" {
		return fault{http.StatusBadRequest, "BadRequest", "a CORS preflight needs the headers Origin and Access-Control-Request-Method"}
	}
	rules, err := s.rules(a)
	if err != nil {
		return err
	}
	a.w.Header().Add("Vary", "Origin, Access-Control-Request-Method, Access-Control-Request-Headers")
	headers := slices.DeleteFunc(list(a.r.Header, "Access-Control-Request-Headers"), func(name string) bool { return name == "" })
	if !a.grant(rules, method, headers) {
		return fault{http.StatusForbidden, "AccessForbidden", "no CORS rule of the bucket allows this origin, method and headers; add one with PutBucketCors"}
	}
	return nil
}

// grant sets the response headers of the first rule that allows the request's origin, a method and headers.
func (a *request) grant(rules []corsRule, method string, headers []string) bool {
	origin, h := a.r.Header.Get("Origin"), a.w.Header()
	for _, r := range rules {
		if origin == "" || !matchesPattern(r.AllowedOrigin, origin) || !slices.Contains(r.AllowedMethod, method) ||
			slices.ContainsFunc(headers, func(name string) bool { return !matchesPattern(r.AllowedHeader, name) }) {
			continue
		}
		if slices.Contains(r.AllowedOrigin, "*") {
			origin = "*"
		}
		h.Set("Access-Control-Allow-Origin", origin)
		h.Set("Access-Control-Allow-Methods", strings.Join(r.AllowedMethod, ", "))
		if len(headers) > 0 {
			h.Set("Access-Control-Allow-Headers", strings.Join(headers, ", "))
		}
		if len(r.ExposeHeader) > 0 {
			h.Set("Access-Control-Expose-Headers", strings.Join(r.ExposeHeader, ", "))
		}
		if r.MaxAgeSeconds != nil {
			h.Set("Access-Control-Max-Age", strconv.Itoa(*r.MaxAgeSeconds))
		}
		return true
	}
	return false
}

// matchesPattern compares without regard to case. A * in a pattern stands for any text.
func matchesPattern(patterns []string, text string) bool {
	text = strings.ToLower(text)
	return slices.ContainsFunc(patterns, func(pattern string) bool {
		before, after, open := strings.Cut(strings.ToLower(pattern), "*")
		rest, found := strings.CutPrefix(text, before)
		return found && (rest == "" && !open || open && strings.HasSuffix(rest, after))
	})
}
