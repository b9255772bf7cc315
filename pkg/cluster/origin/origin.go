// Package origin turns a client's address into the number that stands for it in the cluster's limits, and applies those limits to
// the IPv6 networks around it. The number keeps addresses out of logs and snapshots as plain text, but a reader can try all addresses.
package origin

import (
	"crypto/sha256"
	"encoding/binary"
	"net/netip"
)

// The origin of an IPv6 address is one byte of tag, three that hash its /32, two for its /48 and two for its /64. An IPv4
// origin is one hash; if it starts with the tag by chance, it counts as the only address of its networks. Logs and snapshots
// hold origins, so the layout is fixed.
const tag64, tag48, tag32 = 0x64, 0x48, 0x32

// Of returns the origin of an IPv4 address, or of the /64 of an IPv6 address. It is 0 only if ip is invalid.
func Of(ip netip.Addr) uint64 {
	ip = ip.Unmap().WithZone("")
	switch {
	case !ip.IsValid():
		return 0
	case ip.Is4():
		return max(1, hash(ip, 32))
	}
	prefix := binary.BigEndian.Uint64(ip.AsSlice())
	// XOR with the enclosing network's hash obscures each part and is one-to-one, so subnets of one network never collide.
	site := (prefix>>16 ^ hash(ip, 32)) & 0xffff
	subnet := (prefix ^ hash(ip, 48)) & 0xffff
	return tag64<<56 | hash(ip, 32)>>40<<32 | site<<16 | subnet
}

func hash(ip netip.Addr, bits int) uint64 {
	sum := sha256.Sum256([]byte("teahouse origin " + netip.PrefixFrom(ip, bits).Masked().String()))
	return binary.BigEndian.Uint64(sum[:])
}

// Network is an IPv6 /48 or /32.
type Network struct {
	Key       uint64 // identifies the network; distinct from the origins of addresses, so one map can count both
	Addresses int    // the network's limit is this many times that of one address
	odds      int    // it may hold up to this many times the part of a shared limit that is still free
}

// Networks returns the /48 and the /32 of an IPv6 origin, and nil for any other.
func Networks(origin uint64) []Network {
	if origin>>56 != tag64 {
		return nil
	}
	bits := origin &^ (0xff << 56)
	return []Network{{tag48<<56 | bits>>16, 16, 1}, {tag32<<56 | bits>>32, 256, 3}}
}

// Site returns the key of an IPv6 origin's /48, and any other origin itself.
func Site(origin uint64) uint64 {
	if networks := Networks(origin); networks != nil {
		return networks[0].Key
	}
	return origin
}

// Exceeds reports whether held is above the network's limit, which is Addresses times perAddress. perAddress 0 = no limit.
func (n Network) Exceeds(held, perAddress int) bool {
	return perAddress > 0 && held > n.Addresses*perAddress
}

// Crowds reports whether the network has used up its share of a shared limit. used and free are the units of that limit in all;
// held, capped at used, is the network's part. A /48 may take half of what others leave, and a /32 three quarters.
// Crowds is false if no unit is free.
func (n Network) Crowds(held, used, free int) bool {
	return free > 0 && min(held, used)/n.odds >= free
}

// Share returns what the network may hold of a shared limit if it is the only user.
func (n Network) Share(total int) int { return max(1, total*n.odds/(n.odds+1)) }
