package tracing

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net/http"
	"net/url"
	"os"
	"strconv"
	"strings"
	"sync/atomic"
	"time"

	"github.com/spf13/pflag"
	"go.opentelemetry.io/otel/attribute"
	"go.opentelemetry.io/otel/exporters/otlp/otlptrace"
	"go.opentelemetry.io/otel/sdk/resource"
	sdk "go.opentelemetry.io/otel/sdk/trace"
	tracepb "go.opentelemetry.io/proto/otlp/trace/v1"
	"google.golang.org/protobuf/proto"

	"teahouse/pkg/base/setting"
)

// Config configures the export of spans. OpenTelemetry's environment variables (OTEL_…) supply what it leaves unset.
type Config struct {
	// Collector is the URL of an OTLP/HTTP collector. Empty = OTEL_EXPORTER_OTLP_TRACES_ENDPOINT or
	// OTEL_EXPORTER_OTLP_ENDPOINT; without either, tracing is off.
	Collector string
	// Share is the fraction of calls that Begin samples, up to 1; 0 = OTEL_TRACES_SAMPLER_ARG, or else 0.01.
	Share float64
	// Role and Name say which process this is.
	Role, Name string
	// Logger receives messages for the operator. Default: no logging.
	Logger *slog.Logger `json:"-"`
}

// defaultShare is the default sampling fraction: low enough for a busy cluster, and high enough that traces of moves soon appear.
const defaultShare = 0.01

// AddFlags adds --traces. AddShare adds --trace-share, which only gateways need.
func (c *Config) AddFlags(f *pflag.FlagSet) {
	f.StringVar(&c.Collector, "traces", "", "`URL` of an OpenTelemetry collector (OTLP over HTTP), such as http://127.0.0.1:4318")
	setting.DescribeDefault(f, "traces", "OTEL_EXPORTER_OTLP_ENDPOINT; tracing is off without either")
	setting.Machine(f, "traces")
}

func (c *Config) AddShare(f *pflag.FlagSet) {
	f.Float64Var(&c.Share, "trace-share", 0, "`FRACTION` of client calls to trace, from 0.000001 to 1")
	setting.DescribeDefault(f, "trace-share", "OTEL_TRACES_SAMPLER_ARG, or 0.01")
}

// Stats counts spans. Ended spans that are neither Sent nor Lost are queued, or were dropped because the queue was full.
type Stats struct {
	Ended uint64 `json:"ended"`
	Sent  uint64 `json:"sent"`
	Lost  uint64 `json:"lost"` // spans whose upload failed
}

// Open returns a Tracer, or nil if tracing is off. It does not connect yet.
func Open(c Config) (*Tracer, error) {
	if c.Logger == nil {
		c.Logger = slog.New(slog.DiscardHandler)
	}
	to, err := endpoint(c.Collector, os.Getenv)
	if err != nil && c.Collector == "" { // a bad machine-wide variable must not keep the server from starting
		c.Logger.Warn("tracing is disabled", "error", err)
		return nil, nil
	}
	if to == "" || err != nil {
		return nil, err
	}
	if c.Share == 0 {
		c.Share, _ = strconv.ParseFloat(os.Getenv("OTEL_TRACES_SAMPLER_ARG"), 64)
	}
	c.Share = cmp.Or(c.Share, defaultShare)
	if !(c.Share > 0 && c.Share <= 1) {
		return nil, fmt.Errorf("traces: sampling fraction %v: must be above 0 and at most 1", c.Share)
	}
	u := &uploads{to: to, headers: headers(os.Getenv), log: c.Logger, client: &http.Client{Timeout: uploadWithin}}
	who, err := resource.New(context.Background(),
		resource.WithAttributes(attribute.String("service.name", "teahouse-"+c.Role), attribute.String("service.instance.id", c.Name)),
		resource.WithFromEnv(), // OTEL_RESOURCE_ATTRIBUTES, OTEL_SERVICE_NAME
	)
	if err != nil { // the resource still has the attributes that could be parsed
		c.Logger.Warn("OTEL_RESOURCE_ATTRIBUTES is malformed", "error", err)
	}
	exporter, err := otlptrace.New(context.Background(), u)
	if err != nil {
		return nil, err
	}
	provider := sdk.NewTracerProvider(
		sdk.WithSampler(sdk.AlwaysSample()), // Begin has already made the sampling decision
		sdk.WithResource(who),
		sdk.WithSpanProcessor(u),
		sdk.WithBatcher(exporter, sdk.WithBatchTimeout(time.Second)),
	)
	c.Logger.Info("tracing is enabled", "to", plain(to), "share", c.Share)
	return &Tracer{provider: provider, tracer: provider.Tracer("teahouse"), share: c.Share, uploads: u}, nil
}

// Stats returns the counters; nil if tracing is off.
func (t *Tracer) Stats() *Stats {
	if t == nil {
		return nil
	}
	return &Stats{Ended: t.uploads.ended.Load(), Sent: t.uploads.sent.Load(), Lost: t.uploads.lost.Load()}
}

// closeWithin limits how long Close waits for the collector.
const closeWithin = 2 * time.Second

// Close sends what is left, within two seconds.
func (t *Tracer) Close() {
	if t == nil {
		return
	}
	ctx, cancel := context.WithTimeout(context.Background(), closeWithin)
	defer cancel()
	_ = t.provider.Shutdown(ctx) // unsent spans show in Stats
}

// endpoint returns the URL for posting spans. As OpenTelemetry specifies, the traces variable is a full URL, and the general
// variable gets v1/traces appended. So does the flag, if it has no path.
func endpoint(flag string, env func(string) string) (string, error) {
	whole := env("OTEL_EXPORTER_OTLP_TRACES_ENDPOINT")
	to := cmp.Or(flag, whole, env("OTEL_EXPORTER_OTLP_ENDPOINT"))
	if to == "" || flag == "" && strings.EqualFold(env("OTEL_SDK_DISABLED"), "true") {
		return "", nil
	}
	u, err := url.Parse(to)
	if err != nil || u.Scheme != "http" && u.Scheme != "https" || u.Host == "" {
		return "", errors.New("traces: invalid collector URL: want one such as http://127.0.0.1:4318") // do not quote it: it may hold a password
	}
	if flag != "" && strings.Trim(u.Path, "/") == "" || flag == "" && whole == "" {
		u = u.JoinPath("v1/traces")
	}
	return u.String(), nil
}

// plain returns an endpoint without its user info and query, which may hold secrets.
func plain(endpoint string) string {
	u, err := url.Parse(endpoint)
	if err != nil {
		return ""
	}
	return u.Scheme + "://" + u.Host + u.Path
}

// headers returns the headers for the collector, such as an API key, from a variable of the form NAME=VALUE,…
func headers(env func(string) string) http.Header {
	all := http.Header{"Content-Type": {"application/x-protobuf"}}
	for _, pair := range strings.Split(cmp.Or(env("OTEL_EXPORTER_OTLP_TRACES_HEADERS"), env("OTEL_EXPORTER_OTLP_HEADERS")), ",") {
		if name, value, ok := strings.Cut(pair, "="); ok {
			if plain, err := url.PathUnescape(strings.TrimSpace(value)); err == nil {
				all.Set(strings.TrimSpace(name), plain)
			}
		}
	}
	return all
}

// uploadWithin is the timeout of one upload.
const uploadWithin = 10 * time.Second

// uploads posts and counts spans. OpenTelemetry's own HTTP client links gRPC, which would add 6 MB to each binary.
type uploads struct {
	to      string
	headers http.Header
	log     *slog.Logger
	client  *http.Client

	ended, sent, lost atomic.Uint64
}

func (u *uploads) Start(context.Context) error { return nil }

func (u *uploads) Stop(context.Context) error {
	u.client.CloseIdleConnections()
	return nil
}

// UploadTraces makes one attempt. Spans of a failed upload are counted as lost.
func (u *uploads) UploadTraces(ctx context.Context, spans []*tracepb.ResourceSpans) error {
	n := uint64(0)
	for _, r := range spans {
		for _, s := range r.ScopeSpans {
			n += uint64(len(s.Spans))
		}
	}
	if err := u.post(ctx, spans); err != nil {
		u.lost.Add(n)
		u.log.Warn("cannot export traces to the collector; dropping them", "error", err)
		return nil // already logged
	}
	u.sent.Add(n)
	return nil
}

func (u *uploads) post(ctx context.Context, spans []*tracepb.ResourceSpans) error {
	body, err := proto.Marshal(&tracepb.TracesData{ResourceSpans: spans}) // the same bytes as an ExportTraceServiceRequest
	if err != nil {
		return err
	}
	req, err := http.NewRequestWithContext(ctx, http.MethodPost, u.to, bytes.NewReader(body))
	if err != nil {
		return err
	}
	req.Header = u.headers.Clone()
	resp, err := u.client.Do(req)
	if failed, is := errors.AsType[*url.Error](err); is {
		return failed.Err // without the URL
	}
	if err != nil {
		return err
	}
	defer resp.Body.Close()
	io.Copy(io.Discard, io.LimitReader(resp.Body, 1<<16)) // so that the connection can be used again
	if resp.StatusCode/100 != 2 {
		return errors.New(resp.Status)
	}
	return nil
}

// OnStart, OnEnd, Shutdown and ForceFlush implement sdk.SpanProcessor, to count ended spans.
func (u *uploads) OnStart(context.Context, sdk.ReadWriteSpan) {}
func (u *uploads) OnEnd(sdk.ReadOnlySpan)                     { u.ended.Add(1) }
func (u *uploads) Shutdown(context.Context) error             { return nil }
func (u *uploads) ForceFlush(context.Context) error           { return nil }
