package link

import (
	"slices"
	"sync"

	"google.golang.org/protobuf/proto"

	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/peer"
)

// The cluster's internal methods, which players cannot call. Each comment names the request message, from cluster.proto unless
// stated otherwise, and its recipient.
const (
	MethodCreate   = "cluster.create"   // CreateTable, to the shard's leader
	MethodEnded    = "cluster.ended"    // TableEnded, to the coordinator's leader
	MethodConfirm  = "cluster.confirm"  // Confirm, to a follower of the shard of Request.table
	MethodYield    = "cluster.yield"    // Yield, to the leader of Request.group
	MethodOffer    = "cluster.offer"    // Yield, to a node that is offered the leadership or a replica of Request.group
	MethodJoin     = "cluster.join"     // Join, to the coordinator's leader
	MethodStop     = "cluster.stop"     // Stop, to the coordinator's leader
	MethodAlign    = "cluster.align"    // Align, to the leader of Request.group
	MethodReplicas = "cluster.replicas" // no body, to any node
	MethodLevel    = "cluster.level"    // Level, to the coordinator's leader
	MethodQueues   = "cluster.queues"   // Queues, to the coordinator's leader
	MethodDistrust = "cluster.distrust" // Distrust, to the coordinator's leader
	MethodNodes    = "cluster.nodes"    // Nodes, to the coordinator's leader
	MethodAudit    = "cluster.audit"    // Audit, to the coordinator's leader
	MethodWhy      = "cluster.why"      // Why, to the coordinator's leader
	MethodCollect  = "cluster.collect"  // Collect, to any node
	MethodVerbose  = "cluster.verbose"  // Verbose, to any node
	MethodSpare    = "cluster.spare"    // Spare, to the leader of Request.group
	MethodSeat     = "cluster.seat"     // Seated, to the leader of the shard of Request.table

	MethodConnections = "cluster.connections" // ListConnections, to any node, which relays it to the gateways

	MethodReattach = "cluster.reattach" // Reattach, from a gateway to the leader of the shard of Request.table
	MethodSignals  = "cluster.signals"  // SyncSignals, likewise

	MethodPresent = "cluster.present" // Present, from a gateway to any node
	MethodUnled   = "cluster.unled"   // Unled, from a gateway to any node
	MethodLive    = "cluster.live"    // Live, from a gateway to any node
	MethodRelay   = "cluster.relay"   // Present, from a node that received it from a gateway to the coordinator's leader
	MethodRevoked = "cluster.revoked" // Revoked, from a gateway to the coordinator's leader
	MethodEngaged = "cluster.engaged" // Engaged, from a gateway to the coordinator's leader
	MethodRenew   = "cluster.renew"   // Renew, from a gateway to a home node of the player
	MethodFollow  = "cluster.follow"  // Follow, from a gateway to every node
	MethodACME    = "cluster.acme"    // AcmeChallenge, from a gateway to every node
	MethodWatch   = "cluster.watch"   // Watch, from a gateway to the leader of the shard of Request.table
	MethodStale   = "cluster.stale"   // Stale, to every other node
	MethodTell    = "cluster.tell"    // Tell, to a home node of the players in it
	MethodObject  = "cluster.object"  // Object, to every other node
	MethodBan     = "cluster.ban"     // Ban, to the coordinator's leader
	MethodBoards  = "cluster.boards"  // Boards, to the coordinator's leader
	MethodOld     = "cluster.old"     // Old, to the coordinator's leader

	MethodMaintain = "cluster.maintain" // Maintain, to the coordinator's leader
	MethodPlace    = "cluster.place"    // Place, to the coordinator's leader
	MethodAnnounce = "cluster.announce" // Announcement, to the coordinator's leader

	// To the coordinator's leader; backend.proto has their messages:
	MethodOpen         = "cluster.open"          // OpenTable
	MethodReadTable    = "cluster.read-table"    // OwnTable
	MethodCancelTable  = "cluster.cancel-table"  // OwnTable
	MethodRemovePlayer = "cluster.remove-player" // RemovePlayer
	MethodWebhooks     = "cluster.webhooks"      // Webhooks
	MethodRedeliver    = "cluster.redeliver"     // Redeliver

	MethodReadInventory  = "cluster.read-inventory"  // Inventory, to the coordinator's leader
	MethodWriteInventory = "cluster.write-inventory" // Inventory, to the coordinator's leader
	MethodPlaying        = "cluster.playing"         // Inventory, from a home node to the coordinator's leader; level 17
	MethodSpending       = "cluster.spending"        // coordpb.Spending, from a shard's leader to the coordinator's; level 18

	MethodPeek = "cluster.peek" // no payload, from the coordinator's leader to the leader of the shard of Request.table

	// Between nodes; correspondence.proto has their messages:
	MethodPlayerMatches = "cluster.player-matches" // PlayerMatches, to the coordinator's leader
	MethodReadMatches   = "cluster.read-matches"   // ReadMatches, to a shard's leader
	MethodForfeit       = "cluster.forfeit"        // Forfeit, to the leader of the shard of Request.table
	MethodTransfer      = "cluster.transfer"       // Transfer, to the leader of Request.group

	// To the coordinator's leader; restore.proto has their messages:
	MethodLocate        = "cluster.locate"         // Locate, from a gateway
	MethodReportMatches = "cluster.report-matches" // ReportMatches, from a gateway
	MethodDeleteAccount = "cluster.delete-account" // DeleteAccount, from an operator

	// From an operator to the coordinator's leader; moderation.proto has their messages:
	MethodSearch     = "cluster.search"      // Search
	MethodPlayer     = "cluster.player"      // ShowPlayer
	MethodReports    = "cluster.reports"     // ListReports
	MethodResolve    = "cluster.resolve"     // ResolveReport
	MethodClips      = "cluster.clips"       // ListClips
	MethodRemoveClip = "cluster.remove-clip" // RemoveClip

	MethodMessages           = "cluster.messages"            // ListMessages
	MethodRemoveMessages     = "cluster.remove-messages"     // RemoveMessages
	MethodRemoveName         = "cluster.remove-name"         // RemoveName
	MethodAnnouncements      = "cluster.announcements"       // ListAnnouncements
	MethodRemoveAnnouncement = "cluster.remove-announcement" // RemoveAnnouncement
	MethodPublicChat         = "cluster.public-chat"         // PublicChat
	MethodEvidence           = "cluster.evidence"            // Evidence

	// correspondence.proto has their messages:
	MethodMatchClocks = "cluster.match-clocks" // SetMatchClocks, from an operator to the coordinator's leader
	MethodAdoptClocks = "cluster.adopt-clocks" // MatchClocks, from the coordinator's leader to the leader of Request.group

	// To the coordinator's leader; correspondence.proto has their messages:
	MethodBlock              = "cluster.block"               // Block, from a home node
	MethodChallenges         = "cluster.challenges"          // ChallengeFilter, from an operator
	MethodWithdrawChallenges = "cluster.withdraw-challenges" // ChallengeFilter, from an operator

	// load.proto has their messages:
	MethodLoad         = "cluster.load"          // Load, from a gateway to every node
	MethodDrainGateway = "cluster.drain-gateway" // DrainGateway, from an operator to the coordinator's leader

	MethodRebalanceGateways = "cluster.rebalance-gateways" // RebalanceGateways, from an operator to the coordinator's leader

	// enroll.proto has their messages:
	MethodEnroll     = "cluster.enroll"      // Enroll, from a node to the coordinator's leader
	MethodJoinTokens = "cluster.join-tokens" // JoinTokens, from an operator to the coordinator's leader

	// health.proto has their messages:
	MethodHealth     = "cluster.health"      // HealthQuery, from an operator to any node
	MethodNodeReport = "cluster.node-report" // no payload, from a node to any other
	MethodBeacon     = "cluster.beacon"      // Beacon, from a node to any other

	// settings.proto has their messages:
	MethodSettings     = "cluster.settings"      // Settings, from an operator to the coordinator's leader
	MethodSyncSettings = "cluster.sync-settings" // SyncSettings, from a node to any other

	// tables.proto has their messages:
	MethodEndTable = "cluster.end-table" // EndTable, from an operator to the coordinator's leader
	MethodAbort    = "cluster.abort"     // EndTable, from the coordinator's leader to the leader of the shard of Request.table
	MethodGames    = "cluster.games"     // ListGames, from an operator to the coordinator's leader
	MethodCensus   = "cluster.census"    // no payload, from the coordinator's leader to the leader of Request.group

	// From any node to the coordinator's leader; their messages are the coordinator's:
	MethodFetch = "cluster.fetch" // Fetch
	MethodWho   = "cluster.who"   // Who

	// From a home node to the coordinator's leader, about Request.player:
	MethodEnter  = "cluster.enter"  // Enter
	MethodLeave  = "cluster.leave"  // Leave
	MethodRename = "cluster.rename" // Rename
)

// methods declares every cluster method. Authorization, routing, the audit log and a node's startup check all read it.
var methods = []Method{
	{Name: MethodCreate, Caller: peer.RoleNode, Target: ToShard, Mutates: true},
	{Name: MethodAlign, Caller: peer.RoleNode, Target: ToShard, Mutates: true},
	{Name: MethodConfirm, Caller: peer.RoleNode, Target: ToShard},
	{Name: MethodAbort, Caller: peer.RoleNode, Target: ToShard, Mutates: true},
	{Name: MethodPeek, Caller: peer.RoleNode, Target: ToShard},
	{Name: MethodForfeit, Caller: peer.RoleNode, Target: ToShard, Mutates: true},
	{Name: MethodTransfer, Caller: peer.RoleNode, Target: ToShard, Mutates: true},
	{Name: MethodReadMatches, Caller: peer.RoleNode, Target: ToShard},
	{Name: MethodAdoptClocks, Caller: peer.RoleNode, Target: ToShard, Mutates: true},
	{Name: MethodCensus, Caller: peer.RoleNode, Target: ToShard},
	{Name: MethodYield, Caller: peer.RoleNode, Target: ToGroup, Mutates: true},
	{Name: MethodOffer, Caller: peer.RoleNode, Target: ToGroup},
	{Name: MethodEnded, Caller: peer.RoleNode, Target: ToCoordinator, Mutates: true},
	{Name: MethodJoin, Caller: peer.RoleNode, Target: ToCoordinator, Mutates: true},
	{Name: MethodEnroll, Caller: peer.RoleNode, Target: ToCoordinator, Mutates: true},
	{Name: MethodStop, Caller: peer.RoleNode, Target: ToCoordinator, Mutates: true},
	{Name: MethodRelay, Caller: peer.RoleNode, Target: ToCoordinator, Mutates: true},
	{Name: MethodEnter, Caller: peer.RoleNode, Target: ToCoordinator, Mutates: true},
	{Name: MethodLeave, Caller: peer.RoleNode, Target: ToCoordinator, Mutates: true},
	{Name: MethodRename, Caller: peer.RoleNode, Target: ToCoordinator, Mutates: true},
	{Name: MethodBlock, Caller: peer.RoleNode, Target: ToCoordinator, Mutates: true},
	{Name: MethodFetch, Caller: peer.RoleNode, Target: ToCoordinator},
	{Name: MethodWho, Caller: peer.RoleNode, Target: ToCoordinator},
	{Name: MethodPlaying, Caller: peer.RoleNode, Target: ToCoordinator},
	{Name: MethodSpending, Caller: peer.RoleNode, Target: ToCoordinator, Mutates: true},
	{Name: MethodPlayerMatches, Caller: peer.RoleNode, Target: ToCoordinator},
	{Name: MethodReplicas, Caller: peer.RoleNode, Target: ToNode},
	{Name: MethodNodeReport, Caller: peer.RoleNode, Target: ToNode},
	{Name: MethodSyncSettings, Caller: peer.RoleNode, Target: ToNode, Mutates: true},
	{Name: MethodBeacon, Caller: peer.RoleNode, Target: ToNode},
	{Name: MethodTell, Caller: peer.RoleNode, Target: ToNode, Mutates: true},
	{Name: MethodStale, Caller: peer.RoleNode, Target: ToNode, Mutates: true},
	{Name: MethodObject, Caller: peer.RoleNode, Target: ToNode, Mutates: true},

	{Name: MethodPresent, Caller: peer.RoleGateway, Target: ToCoordinator, Mutates: true},
	{Name: MethodRevoked, Caller: peer.RoleGateway, Target: ToCoordinator},
	{Name: MethodEngaged, Caller: peer.RoleGateway, Target: ToCoordinator},
	{Name: MethodLocate, Caller: peer.RoleGateway, Target: ToCoordinator},
	{Name: MethodReportMatches, Caller: peer.RoleGateway, Target: ToCoordinator, Mutates: true},
	{Name: MethodWatch, Caller: peer.RoleGateway, Target: ToShard},
	{Name: MethodReattach, Caller: peer.RoleGateway, Target: ToShard, Mutates: true},
	{Name: MethodSignals, Caller: peer.RoleGateway, Target: ToShard},
	{Name: MethodRenew, Caller: peer.RoleGateway, Target: ToNode, Mutates: true},
	{Name: MethodUnled, Caller: peer.RoleGateway, Target: ToNode, Mutates: true},
	{Name: MethodFollow, Caller: peer.RoleGateway, Target: ToNode, Mutates: true},
	{Name: MethodACME, Caller: peer.RoleGateway, Target: ToNode, Mutates: true},
	{Name: MethodLoad, Caller: peer.RoleGateway, Target: ToNode, Mutates: true},
	{Name: MethodLive, Caller: peer.RoleGateway, Target: ToNode},

	{Name: MethodLevel, Caller: peer.RoleAdmin, Target: ToCoordinator, Mutates: true, action: described(levelAction)},
	{Name: MethodQueues, Caller: peer.RoleAdmin, Target: ToCoordinator, Mutates: true, action: described(queuesAction)},
	{Name: MethodBan, Caller: peer.RoleAdmin, Target: ToCoordinator, Mutates: true, action: described(banAction)},
	{Name: MethodBoards, Caller: peer.RoleAdmin, Target: ToCoordinator, Mutates: true, action: func([]byte) string { return "boards rebuild" }},
	{Name: MethodMaintain, Caller: peer.RoleAdmin, Target: ToCoordinator, Mutates: true, action: described(maintainAction)},
	{Name: MethodPlace, Caller: peer.RoleAdmin, Target: ToCoordinator, Mutates: true, action: described(placeAction)},
	{Name: MethodAnnounce, Caller: peer.RoleAdmin, Target: ToCoordinator, Mutates: true, action: described(announceAction)},
	{Name: MethodDistrust, Caller: peer.RoleAdmin, Target: ToCoordinator, Mutates: true, action: described(distrustAction)},
	{Name: MethodNodes, Caller: peer.RoleAdmin, Target: ToCoordinator, Mutates: true, action: described(nodesAction)},
	{Name: MethodAudit, Caller: peer.RoleAdmin, Target: ToCoordinator, Mutates: true, action: described(auditAction)},
	{Name: MethodOld, Caller: peer.RoleAdmin, Target: ToCoordinator, Request: new(linkpb.Old), Reply: new(linkpb.OldReply)},
	{Name: MethodOpen, Caller: peer.RoleAdmin, Target: ToCoordinator, Mutates: true, Frequent: true, action: described(openAction)},
	{Name: MethodReadTable, Caller: peer.RoleAdmin, Target: ToCoordinator},
	{Name: MethodCancelTable, Caller: peer.RoleAdmin, Target: ToCoordinator, Mutates: true, Frequent: true, action: described(cancelTableAction)},
	{Name: MethodRemovePlayer, Caller: peer.RoleAdmin, Target: ToCoordinator, Mutates: true, Frequent: true, action: described(removePlayerAction)},
	{Name: MethodRedeliver, Caller: peer.RoleAdmin, Target: ToCoordinator, Mutates: true, action: described(redeliverAction)},
	{Name: MethodWebhooks, Caller: peer.RoleAdmin, Target: ToCoordinator},
	{Name: MethodReadInventory, Caller: peer.RoleAdmin, Target: ToCoordinator},
	{Name: MethodWriteInventory, Caller: peer.RoleAdmin, Target: ToCoordinator, Mutates: true, Frequent: true, action: described(writeInventoryAction)},

	{Name: MethodSearch, Caller: peer.RoleAdmin, Target: ToCoordinator, Request: new(linkpb.Search), Reply: new(linkpb.SearchReply)},
	{Name: MethodPlayer, Caller: peer.RoleAdmin, Target: ToCoordinator, Request: new(linkpb.ShowPlayer), Reply: new(linkpb.ShowPlayerReply)},
	{Name: MethodReports, Caller: peer.RoleAdmin, Target: ToCoordinator, Request: new(linkpb.ListReports), Reply: new(linkpb.ListReportsReply)},
	{Name: MethodResolve, Caller: peer.RoleAdmin, Target: ToCoordinator, Request: new(linkpb.ResolveReport), Reply: new(linkpb.ResolveReportReply), Mutates: true, action: described(resolveAction)},
	{Name: MethodClips, Caller: peer.RoleAdmin, Target: ToCoordinator, Request: new(linkpb.ListClips), Reply: new(linkpb.ListClipsReply)},
	{Name: MethodRemoveClip, Caller: peer.RoleAdmin, Target: ToCoordinator, Request: new(linkpb.RemoveClip), Reply: new(linkpb.RemoveClipReply), Mutates: true, action: described(removeClipAction)},
	{Name: MethodGames, Caller: peer.RoleAdmin, Target: ToCoordinator, Request: new(linkpb.ListGames), Reply: new(linkpb.ListGamesReply)},
	{Name: MethodMatchClocks, Caller: peer.RoleAdmin, Target: ToCoordinator, Request: new(linkpb.SetMatchClocks), Reply: new(linkpb.SetMatchClocksReply), Mutates: true, action: described(matchClocksAction)},
	{Name: MethodChallenges, Caller: peer.RoleAdmin, Target: ToCoordinator, Request: new(linkpb.ChallengeFilter), Reply: new(linkpb.ChallengesReply)},
	{Name: MethodWithdrawChallenges, Caller: peer.RoleAdmin, Target: ToCoordinator, Request: new(linkpb.ChallengeFilter), Reply: new(linkpb.WithdrawChallengesReply), Mutates: true, action: described(withdrawChallengesAction)},
	{Name: MethodDrainGateway, Caller: peer.RoleAdmin, Target: ToCoordinator, Request: new(linkpb.DrainGateway), Reply: new(linkpb.DrainGatewayReply), Mutates: true, action: described(drainGatewayAction)},
	{Name: MethodRebalanceGateways, Caller: peer.RoleAdmin, Target: ToCoordinator, Request: new(linkpb.RebalanceGateways), Reply: new(linkpb.RebalanceGatewaysReply), Mutates: true, action: described(rebalanceGatewaysAction)},
	{Name: MethodEndTable, Caller: peer.RoleAdmin, Target: ToCoordinator, Request: new(linkpb.EndTable), Reply: new(linkpb.EndTableReply), Mutates: true, action: described(endTableAction)},
	{Name: MethodMessages, Caller: peer.RoleAdmin, Target: ToCoordinator, Request: new(linkpb.ListMessages), Reply: new(linkpb.ListMessagesReply)},
	{Name: MethodRemoveMessages, Caller: peer.RoleAdmin, Target: ToCoordinator, Request: new(linkpb.RemoveMessages), Reply: new(linkpb.RemoveMessagesReply), Mutates: true, action: described(removeMessagesAction)},
	{Name: MethodRemoveName, Caller: peer.RoleAdmin, Target: ToCoordinator, Request: new(linkpb.RemoveName), Reply: new(linkpb.RemoveNameReply), Mutates: true, action: described(removeNameAction)},
	{Name: MethodDeleteAccount, Caller: peer.RoleAdmin, Target: ToCoordinator, Request: new(linkpb.DeleteAccount), Reply: new(linkpb.DeleteAccountReply), Mutates: true, action: described(deleteAccountAction)},
	{Name: MethodAnnouncements, Caller: peer.RoleAdmin, Target: ToCoordinator, Request: new(linkpb.ListAnnouncements), Reply: new(linkpb.ListAnnouncementsReply)},
	{Name: MethodRemoveAnnouncement, Caller: peer.RoleAdmin, Target: ToCoordinator, Request: new(linkpb.RemoveAnnouncement), Reply: new(linkpb.RemoveAnnouncementReply), Mutates: true, action: described(removeAnnouncementAction)},
	{Name: MethodPublicChat, Caller: peer.RoleAdmin, Target: ToCoordinator, Request: new(linkpb.PublicChat), Reply: new(linkpb.PublicChat), Mutates: true, action: described(publicChatAction)},
	{Name: MethodEvidence, Caller: peer.RoleAdmin, Target: ToCoordinator, Request: new(linkpb.Evidence), Reply: new(linkpb.EvidenceReply)},
	{Name: MethodJoinTokens, Caller: peer.RoleAdmin, Target: ToCoordinator, Request: new(linkpb.JoinTokens), Reply: new(linkpb.JoinTokensReply), Mutates: true, action: described(joinTokensAction)},
	{Name: MethodSettings, Caller: peer.RoleAdmin, Target: ToCoordinator, Request: new(linkpb.Settings), Reply: new(linkpb.SettingsReply), Mutates: true, action: described(settingsAction)},
	{Name: MethodWhy, Caller: peer.RoleAdmin, Target: ToCoordinator},
	{Name: MethodSeat, Caller: peer.RoleAdmin, Target: ToShard},
	{Name: MethodSpare, Caller: peer.RoleAdmin, Target: ToGroup},
	{Name: MethodConnections, Caller: peer.RoleAdmin, Target: ToNode},
	{Name: MethodHealth, Caller: peer.RoleAdmin, Target: ToNode},
	{Name: MethodCollect, Caller: peer.RoleAdmin, Target: ToNode},
	{Name: MethodVerbose, Caller: peer.RoleAdmin, Target: ToNode, Mutates: true, action: described(verboseAction)},
}

// Target is the part of a node that executes a method.
type Target int

const (
	ToNode        Target = iota + 1 // the node that receives the call
	ToCoordinator                   // its replica of the coordinator
	ToGroup                         // its replica of Request.group, which may be the coordinator
	ToShard                         // its replica of the shard of Request.table or, without a table, of Request.group
)

// Method declares a cluster method.
type Method struct {
	Name   string
	Caller string // the only peer role that may call it
	Target Target
	// Mutates reports whether a call can change something. An operator's call of such a method is audited.
	Mutates bool
	// Frequent lets the method's audit entries share commits, and keeps them from filling a node's spool.
	Frequent bool
	// Request and Reply, if set, publish an operator's method of the coordinator at POST /admin/api/v1/rpc/NAME. They are empty
	// messages that give the method's types.
	Request, Reply proto.Message

	action func(payload []byte) string // see Action; nil = the method's name
}

// Audited reports whether calls of the method go into the audit log.
func (m Method) Audited() bool { return m.Caller == peer.RoleAdmin && m.Mutates }

// Action describes an operator's call for the audit log. It is "" for a query, a dry run, or a method of another role.
func (m Method) Action(payload []byte) string {
	switch {
	case !m.Audited():
		return ""
	case m.action == nil:
		return m.Name
	}
	return m.action(payload)
}

// Methods returns all cluster methods.
func Methods() []Method { return slices.Clone(methods) }

var methodsByName = sync.OnceValue(func() map[string]Method {
	all := make(map[string]Method, len(methods))
	for _, m := range methods {
		all[m.Name] = m
	}
	return all
})

// LookupMethod finds a cluster method. The methods of clients are in wire.Methods.
func LookupMethod(name string) (Method, bool) {
	m, ok := methodsByName()[name]
	return m, ok
}
