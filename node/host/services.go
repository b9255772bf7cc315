package host

import (
	"context"
	"path/filepath"

	"teahouse/node/coordinator"
	"teahouse/node/runtime/service"
	"teahouse/node/services/account"
	"teahouse/node/services/acmeboard"
	"teahouse/node/services/admin"
	"teahouse/node/services/ladder"
	"teahouse/node/services/login"
	"teahouse/node/services/traffic"
	"teahouse/node/shard"
	"teahouse/node/storage/restore"
	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/wire"
	"teahouse/pkg/wire/wirepb"
)

// makeServices lists the node's services. It fails if a declared method has no handler, or two.
func (n *node) makeServices(profiles *account.Service, bots *ladder.Service, g guards) (err error) {
	operators := admin.Config{
		Cluster: n.birth.Cluster, Node: n.name, Leads: n.member.ServesCoordinator, Lookups: n.lookup, Writes: n.pool, Log: n.store.Audit,
		Spool: filepath.Join(n.cfg.Data, "audit"),
		Moderation: admin.Moderation{
			Cases: n.store.Moderation, Accounts: n.store.Accounts, Results: n.store.Results, Clips: n.store.Buckets,
			InventoriesOf: n.store.Inventories.InventoriesOf, MutedUntil: n.store.Chat.MutedUntil,
			Names: n.names().Of, NameKey: login.SearchKey, Seated: n.coord.Seated, MatchOf: n.coord.MatchOf, Named: n.coord.Named,
		},
		Accounts: n.accounts, DeleteAccount: n.accounts.Delete, Mute: n.chat.Mute, EndLogins: n.coord.Ban, RevokeIDTokens: n.accounts.RevokeIDTokens, Announce: n.people.Announce, Retention: n.old,
		Enforcement: n.enforcement(), Replay: n.archives.Evidence,
		Queues: n.coord, Clocks: n.coord, CompleteMode: n.catalog.Complete, Report: n.report, Root: n.cfg.Logger, Logger: n.log,
		Shards: admin.Shards{View: n.member.View, Call: n.peers.Call, Owns: n.coord.Owns, GiveUp: n.restorer.GiveUp, MatchTable: n.coord.MatchTable},
	}
	if n.boards.Keeper != nil {
		operators.RebuildBoards = n.boards.Keeper.Rebuild
	}
	n.admin = admin.New(operators)
	n.enrollment = n.newEnrollment()
	n.tokenKeys, n.load = n.newTokenKeys(), n.newLoad()
	n.traffic = traffic.New(traffic.Config{
		Leads: n.member.ServesCoordinator, Propose: n.coord.DrainGateway,
		Members: func() *linkpb.Members { return n.coord.View().Members },
		Linked:  func() []string { return n.in.Gateways() }, // the ingress is made later

		SigningKey: n.signingKey, InheritedKeys: n.tokenKeys.Inherited, Logger: n.log,
		Fault: n.homeFault,
	})
	blocks, messages := split(n.chat.Handlers(), wirepb.MethodChatBlock, wirepb.MethodChatReport) // kept without chat: blocks also stop friend requests
	messages[wirepb.MethodMatchTalk] = n.matches.Talk
	friends, others := split(n.people.Handlers(), "friend.")
	directory := restore.Directory{Restorer: n.restorer, History: n.store.History, MatchTable: n.coord.MatchTable, Successor: n.coord.Successor, Notify: n.matches.Notify, Pool: n.lookup}
	all := []service.Service[Status]{
		{
			Name: "coordinator", Run: n.coord.Run,
			GroupScope: wirepb.Scope_CLUSTER, Group: service.All(n.coord.Handle, coordinator.Methods()...),
			Status: func(s *Status) {
				c := n.coord.Counts()
				s.Queues = Queues{
					c.Waiting, c.Tables, c.MaxTables, c.Lists, c.Progress, c.Overviews, n.coord.Waited(), c.Matches, c.MaxMatches, c.MatchTickets,
					c.Rooms, c.EmptyRooms, c.ListedRooms, c.RoomLists,
				}
			},
		},
		{Name: "shards", GroupScope: wirepb.Scope_TABLE, Group: service.All(n.member.ToShard, shard.Methods()...), Run: n.space.Run},
		{Name: "membership", Methods: n.member.Methods()},
		{Name: "enrollment", Methods: n.enrollment.Methods()},
		{Name: "admin", Methods: n.coord.Current(n.admin.Methods(), link.MethodEndTable, link.MethodCancelTable), Run: n.admin.Run},
		{Name: "gateways", Methods: service.Methods{link.MethodPresent: n.present, link.MethodLive: service.Typed(n.live)}},
		{Name: "connections", Methods: service.Methods{link.MethodConnections: service.Typed(n.listConnections)}},
		{Name: "acme", Methods: service.Methods{link.MethodACME: service.Typed(acmeboard.New().Handle)}},
		{Name: "traffic", Methods: n.traffic.Methods(), Status: func(s *Status) { s.Gateways = n.traffic.Status() }},
		n.healthService(),
		{Name: "login", Methods: n.accounts.Handlers()},
		{
			Name:    "tokens",
			Methods: service.Methods{wirepb.MethodAuthGuest: n.accounts.Guest(n.lookup, n.coord.Handle), link.MethodRenew: n.accounts.Renew(n.renew)},
			Run:     func(ctx context.Context) error { n.signer.Follow(ctx, n.log); return nil },
		},
		{Name: "revocations", Run: g.keeper.Run, Status: func(s *Status) { s.Revocations = g.gate.Stats(g.keeper) }},
		{Name: "visits", Run: g.visits.Run},
		{
			Name: "backend", Methods: n.coord.Current(n.backend.Handlers(), link.MethodOpen, link.MethodReadTable, link.MethodRemovePlayer),
			Run: n.backend.Run, Status: func(s *Status) { s.Backend = n.backend.Stats() },
		},
		{
			Name: "profiles",
			Methods: service.Methods{
				wirepb.MethodAccountProfile: profiles.Profile, wirepb.MethodAccountHands: profiles.Hands, wirepb.MethodAccountRecords: profiles.Records,
			},
		},
		{Name: "inventories", Methods: n.inventories.Methods()},
		{Name: "matches", Methods: service.Methods{wirepb.MethodMatchList: n.matches.List, wirepb.MethodMatchResult: n.matches.Result, wirepb.MethodMatchSeen: n.matches.Seen}},
		{Name: "cache", Methods: service.Methods{link.MethodStale: service.Typed(n.stale)}, Status: func(s *Status) { s.Cache = n.cached.known.Stats() }},
		{
			Name: "archive", Status: func(s *Status) { s.Archives = n.archives.Stats() },
			Methods: service.Methods{
				wirepb.MethodArchiveHand: n.archives.Hand, wirepb.MethodArchiveEvents: n.archives.Events, wirepb.MethodArchiveAnalyse: n.archives.Analyse,
				wirepb.MethodArchiveAgain: n.archives.Again, wirepb.MethodArchiveShare: n.archives.Share, wirepb.MethodArchiveLinks: n.archives.Links,
				wirepb.MethodArchiveUnshare: n.archives.Unshare, wirepb.MethodArchiveShared: n.archives.Shared, wirepb.MethodArchiveHide: n.archives.Hide,
				wirepb.MethodArchiveUpload: n.archives.Upload,
			},
		},
		{Name: "leaderboards", Methods: service.Methods{wirepb.MethodBoardShow: n.boards.Show}, Status: func(s *Status) { s.Boards = n.boards.Stats() }},
		{Name: "leaderboard updates", Off: n.boards.Keeper == nil, Run: n.boards.Keeper.Run},
		{Name: "daily", Off: n.off("daily"), Methods: service.Methods{wirepb.MethodDailyGet: n.daily.Get, wirepb.MethodDailyPlay: n.daily.Play}, Run: n.daily.Run},
		{Name: "ladder", Off: n.off("ladder"), Methods: service.Methods{wirepb.MethodLadderShow: bots.Show, wirepb.MethodLadderPlay: bots.Play}},
		{Name: "blocks", Methods: blocks, Run: n.blocks.Run},
		{Name: "chat", Off: n.off("chat"), Methods: messages, Run: n.chat.Run, Status: func(s *Status) { s.Chat = n.chat.Stats() }},
		{Name: "takedowns", Run: n.followTakedowns},
		{Name: "blocklist", Run: n.words.Run},
		{Name: "people", Methods: others},
		{Name: "friends", Off: n.off("friends"), Methods: friends},
		{
			Name: "topics", Methods: service.Methods{link.MethodFollow: n.topics.Follow, link.MethodTell: n.topics.Told},
			Run: n.topics.Run, Status: func(s *Status) { s.Topics = n.topics.Stats() },
		},
		{
			Name: "restore", Run: n.restorer.Run, Status: func(s *Status) { s.Restore = n.restorer.Stats() },
			Methods: n.coord.Current(directory.Methods(), link.MethodLocate),
		},
		{Name: "settings", Methods: n.settings.Methods(), Run: n.settings.Run},
		{Name: "carryover", Run: n.saveCarryover},
		{Name: "token keys", Run: n.saveTokenKeys},
		{
			Name: "database monitor", Run: n.db.Run, Methods: service.Methods{link.MethodBeacon: service.Typed(n.db.Handle)},
			Status: func(s *Status) { s.DatabaseBehind = n.db.Behind() },
		},
		{Name: "usage", Run: n.meter.Run, Status: func(s *Status) { s.Load, s.Signals = n.loadStatus(), n.signals.Stats() }},
		{Name: "load", Run: n.load.Run, Status: func(s *Status) { s.NodesWanted = n.nodesWanted() }},
		{Name: "settlement watch", Run: n.settlements.Run},
		{Name: "script watch", Run: n.scriptCalls.Run},
		{Name: "retention settings", Run: n.keep.Run},
		{Name: "retention", Run: n.old.Run, Status: func(s *Status) { s.Retention = n.old.Stats() }},
		{
			Name: "the object store", Off: n.objects == nil, Methods: service.Methods{link.MethodObject: service.Typed(n.object)},
			Run: n.objects.Run, Status: func(s *Status) { s.Objects = n.objects.Stats() },
		},
		{Name: "packs", Off: n.packs == nil, Run: n.packs.Run, Status: func(s *Status) { s.Packs = n.packs.Stats() }},
		{Name: "buckets", Off: n.buckets == nil, Run: n.buckets.Run, Status: func(s *Status) { s.Buckets = n.buckets.Stats() }},
		{Name: "echo", Off: !n.cfg.Echo, Methods: service.Methods{wirepb.MethodBenchEcho: service.Echo}},
	}
	n.services, err = service.New(link.Methods(), wire.NewMethods().All(), n.admin.Audited, all...)
	return err
}
