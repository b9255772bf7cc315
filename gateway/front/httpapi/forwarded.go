package httpapi

import (
	"net/http"
	"net/netip"
	"slices"
	"strings"
)

// Values of Config.ForwardedHeader.
const (
	HeaderXForwardedFor = "x-forwarded-for"
	HeaderForwarded     = "forwarded"
)

// hop is what one proxy reports about the connection that it received.
type hop struct {
	addr        netip.Addr // invalid = missing, obfuscated or malformed
	proto, host string
}

// clientHop finds the client of a request from peer, a trusted proxy. Each proxy appends one hop, and everything to the left of the
// first untrusted address may be forged, so the search runs from the right. A hop without a usable address ends it: the request
// then counts for the proxy that reported that hop.
func clientHop(hops []hop, peer netip.Addr, proxies []netip.Prefix) hop {
	client := hop{addr: peer}
	for _, h := range slices.Backward(hops) {
		if h.proto != "" {
			client.proto = h.proto
		}
		if h.host != "" {
			client.host = h.host
		}
		if !h.addr.IsValid() {
			break
		}
		client.addr = h.addr
		if !slices.ContainsFunc(proxies, func(p netip.Prefix) bool { return p.Contains(h.addr) }) {
			break
		}
	}
	return client
}

// xForwardedHops reads X-Forwarded-For, -Proto and -Host. The lists are aligned at their ends.
func xForwardedHops(h http.Header) []hop {
	addrs, protos, hosts := fromRight(h, "X-Forwarded-For"), fromRight(h, "X-Forwarded-Proto"), fromRight(h, "X-Forwarded-Host")
	hops := make([]hop, max(len(addrs), len(protos), len(hosts)))
	for i, text := range addrs {
		hops[i].addr = hopAddress(text)
	}
	for i, text := range protos {
		hops[i].proto = text
	}
	for i, text := range hosts {
		hops[i].host = text
	}
	slices.Reverse(hops)
	return hops
}

// forwardedHops reads the Forwarded header of RFC 7239. No valid for, proto or host value contains a comma or a semicolon, so quotes
// are not tracked: an unclosed quote from a client cannot swallow the element that a proxy appends.
func forwardedHops(h http.Header) (hops []hop) {
	for _, element := range slices.Backward(fromRight(h, "Forwarded")) {
		var one hop
		for pair := range strings.SplitSeq(element, ";") {
			name, value, _ := strings.Cut(strings.TrimSpace(pair), "=")
			value = strings.Trim(value, `"`)
			switch strings.ToLower(name) {
			case "for":
				one.addr = hopAddress(value)
			case "proto":
				one.proto = value
			case "host":
				one.host = value
			}
		}
		hops = append(hops, one)
	}
	return hops
}

// maxHops limits how many entries of a forwarding header are read.
const maxHops = 32

// fromRight returns the last entries of a comma-separated header, the last one first.
func fromRight(h http.Header, name string) (entries []string) {
	for _, line := range slices.Backward(h.Values(name)) {
		for line != "" && len(entries) < maxHops {
			comma := strings.LastIndexByte(line, ',')
			if entry := strings.TrimSpace(line[comma+1:]); entry != "" {
				entries = append(entries, entry)
			}
			line = line[:max(comma, 0)]
		}
	}
	return entries
}

// hopAddress parses an address with or without brackets and port.
func hopAddress(text string) netip.Addr {
	if bracketed, ok := strings.CutPrefix(text, "["); ok {
		text, _, _ = strings.Cut(bracketed, "]")
	} else if strings.Count(text, ":") == 1 {
		text, _, _ = strings.Cut(text, ":")
	}
	addr, _ := netip.ParseAddr(text) // invalid on an error
	return addr.Unmap().WithZone("")
}
