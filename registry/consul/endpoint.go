package consul

import (
	"context"
	"net"
	"net/http/httptrace"
	"net/netip"
	"time"

	"github.com/hashicorp/consul/api"

	"teahouse/pkg/base/retry"
)

const (
	endpointRole = "clients"
	// deniedPause keeps a token without the permission from filling the agent's log. It does not apply once the address has been
	// published: a denial during a token rotation must not let the check expire.
	deniedPause = time.Minute
	// keepUnready is how long Consul keeps the entry of a gateway that calls itself unready, as a drained one does. Removing the
	// entry would also remove the operator's checks.
	keepUnready = 72 * time.Hour
)

// Publish lists a gateway's client address as the service "<cluster>-clients", for Consul's DNS and templates, until ctx ends. Its
// check passes while unready returns "". The entry then stays, for the next process of a hot restart, until withdraw is called.
//
// The cluster does not need this service, so a failure does not show in Problem, and only a denial is logged. With a
// Config.Transport, which leads to the embedded registry, nothing is published.
func (r *Registry) Publish(ctx context.Context, gateway string, listen netip.AddrPort, unready func() string) (withdraw func(context.Context)) {
	e := &endpoint{registry: r, id: r.service(endpointRole) + "." + gateway, gateway: gateway, listen: listen}
	if r.cfg.Transport != nil {
		return func(context.Context) {}
	}
	for warned := false; ; {
		pause := r.cfg.TTL / 5
		err := e.update(ctx, unready())
		if isDenied(err) { // the gateway's own registration reports any other failure
			if !e.published {
				pause = deniedPause
			}
			if !warned {
				r.log.Warn("client address not published in Consul: the token lacks service:write; the cluster is not affected", "service", r.service(endpointRole))
			}
		}
		warned = isDenied(err)
		if !retry.Sleep(ctx, pause) {
			return e.withdraw
		}
	}
}

// endpoint is one gateway's entry in the service for clients.
type endpoint struct {
	registry    *Registry
	id, gateway string
	listen      netip.AddrPort

	published  bool // the service has been registered at least once
	registered bool
	token      string // ACL token of the last registration; a new token causes a new registration
	status     string // of the last registration
}

// update sets the check, and registers the service first if the agent lacks it.
func (e *endpoint) update(ctx context.Context, unready string) error {
	r := e.registry
	ctx, cancel := context.WithTimeout(ctx, r.cfg.Timeout)
	defer cancel()
	status := api.HealthPassing
	if unready != "" {
		status = api.HealthCritical
	}
	if token := r.transport.token(); !e.registered || token != e.token || status != e.status {
		if err := e.register(ctx, status); err != nil {
			return err
		}
		e.token, e.status, e.published = token, status, true
	}
	err := r.client.Agent().UpdateTTLOpts(checkID(e.id), unready, status, new(api.QueryOptions).WithContext(ctx))
	e.registered = err == nil
	return err
}

func (e *endpoint) register(ctx context.Context, status string) error {
	r := e.registry
	host, err := e.host(ctx)
	if err != nil {
		return err
	}
	keep := r.cfg.DeregisterAfter
	if status == api.HealthCritical {
		keep = keepUnready
	}
	return r.client.Agent().ServiceRegisterOpts(&api.AgentServiceRegistration{
		ID: e.id, Name: r.service(endpointRole), Address: host, Port: int(e.listen.Port()), Meta: map[string]string{"gateway": e.gateway},
		Check: &api.AgentServiceCheck{
			CheckID: checkID(e.id), Name: "readiness", Status: status,
			TTL: r.cfg.TTL.String(), DeregisterCriticalServiceAfter: keep.String(),
		},
	}, api.ServiceRegisterOpts{}.WithContext(ctx)) // keeps the operator's checks, such as that of `consul maint`
}

// host returns the address to publish. For a gateway that listens on all addresses, it is the one from which the gateway reaches
// the agent. If the agent is on the same machine, it is "", for which Consul uses the agent's advertised address.
func (e *endpoint) host(ctx context.Context) (string, error) {
	if ip := e.listen.Addr(); !ip.IsUnspecified() {
		return ip.String(), nil
	}
	var local net.Addr
	ctx = httptrace.WithClientTrace(ctx, &httptrace.ClientTrace{GotConn: func(c httptrace.GotConnInfo) { local = c.Conn.LocalAddr() }})
	if _, err := e.registry.client.Status().LeaderWithQueryOptions(new(api.QueryOptions).WithContext(ctx)); err != nil {
		return "", err
	}
	if tcp, ok := local.(*net.TCPAddr); ok && !tcp.IP.IsLoopback() {
		return tcp.IP.String(), nil
	}
	return "", nil
}

// withdraw removes the entry. If that fails, its check expires.
func (e *endpoint) withdraw(ctx context.Context) {
	_ = e.registry.client.Agent().ServiceDeregisterOpts(e.id, new(api.QueryOptions).WithContext(ctx))
}
