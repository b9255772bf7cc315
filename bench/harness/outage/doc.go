// Package outage measures how long a player was unable to act or to receive events. Move latency
// does not show this: a player that is disconnected, or has not received its prompt, sends no moves.
//
//	keeper.Sent(envelope, now)     // each outgoing message
//	keeper.Received(envelope, now) // each incoming message
//	keeper.Lost(now)               // on connection loss
//	if since, late := table.Heard(player, push, ours, now); late {
//		keeper.Late(since, now)
//	}
//	longest := keeper.Longest(now)
//
// An outage begins with the first unanswered send (including a heartbeat), with a connection loss, or
// with an event that other seats have received. It ends, respectively, with a definite reply; with the reply
// to the login and, for a seated player, to the attach; or with the event itself or a snapshot. A heartbeat
// reply does not end an outage of moves or events. Outages are measured separately: of two that
// overlap, the longer one is reported, not their union.
//
// Stalls of this process delay its players too, and count as outages.
//
// The package is pure: it reads no clock and starts no goroutine. Only bench imports it.
package outage
