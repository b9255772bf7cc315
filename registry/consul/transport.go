package consul

import (
	"fmt"
	"log/slog"
	"net/http"
	"os"
	"strings"

	"github.com/hashicorp/consul/api"

	"teahouse/pkg/base/keyfile"
	"teahouse/pkg/base/textfile"
)

// maxAnswer limits the body of one response, in bytes: room for several thousand instances.
const maxAnswer = 16 << 20

// agentTransport adds the current token to each request and limits the response to maxAnswer.
type agentTransport struct {
	next   http.RoundTripper
	source *keyfile.Watched[string] // nil = the token is constant
}

// token returns "" unless the token comes from a file.
func (t agentTransport) token() string {
	if t.source == nil {
		return ""
	}
	return t.source.Get()
}

func (t agentTransport) RoundTrip(req *http.Request) (*http.Response, error) {
	if token := t.token(); token != "" {
		req = req.Clone(req.Context())
		req.Header.Set("X-Consul-Token", token)
	}
	resp, err := t.next.RoundTrip(req)
	if err != nil {
		return nil, err
	}
	resp.Body = http.MaxBytesReader(nil, resp.Body, maxAnswer)
	return resp, nil
}

// watchEnvToken follows CONSUL_HTTP_TOKEN_FILE. Like Consul's own tools, it accepts any file mode, and a file that is empty at first.
func watchEnvToken(file string, log *slog.Logger) (*keyfile.Watched[string], error) {
	first := true
	return keyfile.Watch(log, "registry token", func() (string, error) {
		raw, err := os.ReadFile(file)
		if err != nil {
			return "", err
		}
		token, err := textfile.Secret(file, raw)
		if err == nil && (token == "" && !first || strings.ContainsAny(token, "\r\n")) {
			err = fmt.Errorf("%s must contain exactly one line", file)
		}
		first = false
		return token, err
	}, file)
}

// tlsTransport opens new connections when a TLS file named in the CONSUL_ environment variables changes.
type tlsTransport struct {
	*keyfile.Watched[*http.Transport]
}

func newTLSTransport(log *slog.Logger) (tlsTransport, error) {
	env := api.DefaultConfig().TLSConfig
	var current *http.Transport
	watched, err := keyfile.Watch(log, "Consul certificates", func() (*http.Transport, error) {
		conf, err := api.SetupTLSConfig(&env)
		if err != nil {
			return nil, err
		}
		if current != nil {
			current.CloseIdleConnections()
		}
		current = http.DefaultTransport.(*http.Transport).Clone()
		current.Proxy = nil // an agent is nearby; a proxy would cut off blocking queries
		current.MaxIdleConnsPerHost, current.TLSClientConfig = 4, conf
		return current, nil
	}, env.CAFile, env.CAPath, env.CertFile, env.KeyFile)
	return tlsTransport{watched}, err
}

func (t tlsTransport) RoundTrip(req *http.Request) (*http.Response, error) {
	return t.Get().RoundTrip(req)
}

func (t tlsTransport) CloseIdleConnections() { t.Get().CloseIdleConnections() }
