package netlab

import "encoding/binary"

// Header constants of IPv4 (RFC 791), TCP (RFC 9293) and ICMP (RFC 792).

const (
	protocolICMP = 1
	protocolTCP  = 6

	flagFIN, flagSYN, flagRST, flagACK = 1, 2, 4, 16

	headerLen = 20 // bytes in an IPv4 or TCP header without options
)

type address [4]byte

// packet is an IPv4 packet that has a whole header.
type packet []byte

func parse(b []byte) (p packet, ok bool) {
	if len(b) < headerLen || b[0]>>4 != 4 {
		return nil, false
	}
	p = b
	total := int(binary.BigEndian.Uint16(p[2:]))
	if p.header() < headerLen || total < p.header() || total > len(p) {
		return nil, false
	}
	return p[:total], true
}

func (p packet) header() int     { return int(p[0]&15) * 4 }
func (p packet) from() address   { return address(p[12:16]) }
func (p packet) to() address     { return address(p[16:20]) }
func (p packet) payload() []byte { return p[p.header():] }

// first reports whether p is unfragmented or the first fragment.
func (p packet) first() bool { return binary.BigEndian.Uint16(p[6:])&0x1fff == 0 }

// newPacket builds a packet with a valid header checksum.
func newPacket(protocol byte, from, to address, payload []byte) packet {
	p := make(packet, headerLen, headerLen+len(payload))
	p[0], p[8], p[9] = 4<<4|headerLen/4, 64, protocol
	binary.BigEndian.PutUint16(p[2:], uint16(headerLen+len(payload)))
	copy(p[12:], from[:])
	copy(p[16:], to[:])
	binary.BigEndian.PutUint16(p[10:], checksum(0, p))
	return append(p, payload...)
}

// reset returns a TCP reset for p, as if from its receiver, or nil if p is not a TCP segment that may be reset.
func reset(p packet) packet {
	tcp := p.payload()
	if p[9] != protocolTCP || !p.first() || len(tcp) < headerLen || tcp[13]&flagRST != 0 {
		return nil
	}
	answer := make([]byte, headerLen)
	copy(answer[0:2], tcp[2:4])
	copy(answer[2:4], tcp[0:2])
	answer[12] = headerLen / 4 << 4
	if tcp[13]&flagACK != 0 {
		copy(answer[4:8], tcp[8:12])
		answer[13] = flagRST
	} else {
		length := uint32(len(tcp) - int(tcp[12]>>4)*4)
		for _, flag := range []byte{flagSYN, flagFIN} {
			if tcp[13]&flag != 0 {
				length++
			}
		}
		binary.BigEndian.PutUint32(answer[8:], binary.BigEndian.Uint32(tcp[4:])+length)
		answer[13] = flagRST | flagACK
	}
	from, to := p.to(), p.from()
	pseudo := append(append(from[:], to[:]...), 0, protocolTCP, 0, headerLen)
	binary.BigEndian.PutUint16(answer[16:], checksum(sum(0, pseudo), answer))
	return newPacket(protocolTCP, from, to, answer)
}

// reject returns "port unreachable" for p, as if from its receiver, or nil if p must not be answered.
func reject(p packet) packet {
	if p[9] == protocolICMP || !p.first() {
		return nil
	}
	answer := append([]byte{3, 3, 0, 0, 0, 0, 0, 0}, p[:min(len(p), p.header()+8)]...)
	binary.BigEndian.PutUint16(answer[2:], checksum(0, answer))
	return newPacket(protocolICMP, p.to(), p.from(), answer)
}

// sum adds up 16-bit words as RFC 1071 does.
func sum(start uint32, b []byte) uint32 {
	for ; len(b) > 1; b = b[2:] {
		start += uint32(binary.BigEndian.Uint16(b))
	}
	if len(b) == 1 {
		start += uint32(b[0]) << 8
	}
	return start
}

func checksum(start uint32, b []byte) uint16 {
	s := sum(start, b)
	for s > 0xffff {
		s = s>>16 + s&0xffff
	}
	return ^uint16(s)
}
