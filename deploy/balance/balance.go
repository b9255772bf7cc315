// Package balance holds the HAProxy and keepalived configurations that put several gateways behind one address. Operators
// copy them, and bench chaos runs behind the HAProxy one.
package balance

import _ "embed"

// HAProxy is haproxy.cfg. The environment variables PLAYERS, GATEWAY_1 and GATEWAY_2 set its listen address and those of the
// two gateways.
//
//go:embed haproxy.cfg
var HAProxy []byte
