// Package topic delivers notices to players on any gateway, and tracks which players are online.
//
//	t, err := topic.New(topic.Config{Node: "node-1", Ask: peers.Ask, Linked: peers.Linked, Changed: friends.Changed})
//	services[link.MethodFollow], services[link.MethodTell] = t.Follow, t.Told
//	go t.Run(ctx)
//	…
//	t.Publish(topic.Lobby, notice)                     // to all subscribers of the lobby
//	reached := t.Tell(ctx, []game.PlayerID{7}, notice) // to some players
//
// Each gateway keeps one long poll (Follow) open on each node. In it the gateway reports each of its players to that player's home
// node, and receives their notices. So a topic costs one copy per gateway, which fans it out; a notice from any node reaches all
// gateways; and a gateway that cannot keep up delays only its own next poll.
//
// Notices are hints. If a gateway may have missed some (after a broken link, a change of home node, or MaxPending), it sends its
// clients the notice Missed, and they read the stored data again. So a service must store and number an important message before it
// publishes it. The package needs neither the database nor Redis.
//
// Limits: only the players that a gateway serves are tracked. If more than MaxPending bytes wait for a gateway, all are dropped, and
// the gateway must subscribe again.
//
// The package knows no topic's meaning. node/host wires it; services that notify players take its methods as small interfaces.
package topic
