package host

import (
	"context"
	"fmt"
	"maps"
	"path/filepath"
	"slices"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/node/coordinator"
	"teahouse/node/coordinator/coordpb"
	"teahouse/node/coordinator/outbox"
	"teahouse/node/coordinator/state"
	"teahouse/node/membership/bootstrap"
	"teahouse/node/membership/roster"
	"teahouse/node/runtime/home"
	"teahouse/node/runtime/ingress"
	"teahouse/node/runtime/leader"
	"teahouse/node/runtime/remote"
	"teahouse/node/services/account"
	"teahouse/node/services/archive"
	"teahouse/node/services/backend"
	"teahouse/node/services/daily"
	"teahouse/node/services/directory"
	"teahouse/node/services/inventory"
	"teahouse/node/services/ladder"
	"teahouse/node/services/login"
	"teahouse/node/services/matches"
	"teahouse/node/services/topic"
	"teahouse/node/storage/restore"
	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/raftgroup"
	"teahouse/pkg/game"
	"teahouse/pkg/wire"
)

// connect makes the ingress, the links to the other nodes, and the coordinator's replica.
func (n *node) connect(cfg link.Config) (err error) {
	n.peers, err = remote.New(remote.Config{Link: cfg, Local: n.member.Local, Lost: n.lost, Members: n.member.OnMembers})
	if err != nil {
		return err
	}
	keeper := n.newKeeper()
	accounts, err := account.New(account.Config{
		Results: n.cached.results, Profiles: n.store.Results.Profiles, Ratings: n.store.Results.Ratings, Pool: n.lookup, Derive: n.signer.Derive, Logger: n.cfg.Logger,
		Remembered: n.names().Of,
		Records:    account.Records{Inventories: n.store.Inventories.InventoriesOf, Attempts: n.store.Dailies.Attempts, Logins: n.store.Accounts.LoginsOf},
	})
	if err != nil {
		return err
	}
	thinkers := home.NewThinkers()
	n.daily, err = daily.New(daily.Config{
		Dailies: n.store.Dailies, Games: n.games, Pool: n.lookup, Now: time.Now, TimeZone: n.cfg.timeZone, Names: n.names(), Thinkers: thinkers, Logger: n.cfg.Logger,
	})
	if err != nil {
		return err
	}
	bots, err := ladder.New(ladder.Config{
		Ladder: n.store.Ladder, Account: n.store.Accounts.Account, Game: n.games["mahjong"], Pool: n.lookup, Thinkers: thinkers, Names: n.names(), Logger: n.cfg.Logger,
	})
	if err != nil {
		return err
	}
	n.archives, err = archive.New(archive.Config{
		Results: n.store.Results, Links: n.store.Links, Restores: n.store.History.Restores,
		Daily: n.daily, Cluster: n.birth.Cluster, Games: n.games, Pool: n.lookup, Thinkers: thinkers, Logger: n.cfg.Logger,
	})
	if err != nil {
		return err
	}
	n.inventories, err = inventory.New(inventory.Config{
		Store: n.store.Inventories, Games: n.games, Names: n.names().Of, Level: n.clusterLevel, Pool: n.lookup, Logger: n.log,
		Playing: func(ctx context.Context, m *linkpb.Inventory) error {
			return n.member.Call(ctx, game.Coordinator, link.MethodPlaying, 0, m, new(linkpb.Inventory))
		},
	})
	if err != nil {
		return err
	}
	n.backend, err = backend.New(n.cfg.Backend, backend.Node{
		Users: n.cached.accounts, Outbox: n.store.Webhooks, History: n.store.History,
		RPCs: n.cfg.RPCs, Inventories: n.inventories, Leads: n.member.ServesCoordinator, Backlog: n.webhookBacklog, Logger: n.log,
		OpenTable: func(ctx context.Context, m *linkpb.OpenTable, players []uint64) (*linkpb.OpenTableReply, error) {
			return n.coord.OpenTable(ctx, m, players) // n.coord is set below
		},
		RemovePlayer: func(ctx context.Context, owner string, table game.TableID, player game.PlayerID) (bool, error) {
			return n.coord.RemovePlayer(ctx, owner, table, player)
		},
		Owns:       func(owner string, table game.TableID) (bool, bool) { return n.coord.Owns(owner, table) },
		MatchTable: func(id game.TableID) (game.TableID, bool) { return n.coord.MatchTable(id) },
		Searching:  func() bool { return n.coord.Searching() },
		CallShard:  n.peers.Call,
	})
	if err != nil {
		return fmt.Errorf("host: %w", err)
	}
	n.accounts, err = login.New(login.Config{
		Accounts: n.cached.accounts, History: n.store.History,
		Pool: n.logins, Cost: n.cfg.PasswordCost, Tries: n.tries, Ways: n.backend.Ways(), Disabled: n.disabled(), Logger: n.cfg.Logger,
		Coordinator: func(ctx context.Context, req *linkpb.Request) (*linkpb.Response, error) {
			return n.peers.Call(ctx, game.Coordinator, req)
		},
		Ended:   func(player, family uint64) bool { return n.roster.Ended(player, family) },
		Names:   n.names().Of,
		Blocked: func(name string) bool { return n.words.Words().Hide(name) != name },
	})
	if err != nil {
		return err
	}
	n.topics, err = topic.New(topic.Config{
		Node: n.name, Ask: n.peers.Ask, Linked: n.peers.Linked, Logger: n.cfg.Logger,
		Changed: func(player game.PlayerID, doing linkpb.Doing) {
			if !n.off("friends") {
				n.people.Moved(player, presence(doing))
			}
		},
	})
	if err != nil {
		return err
	}
	if err := n.makePeople(); err != nil {
		return err
	}
	keys := &rotation{
		acceptedByAll: n.topics.Accepted, current: n.signer.Verifier().IDs()[0], log: n.log,
		reports: func() []*linkpb.GatewayLoad { return n.traffic.Reports() }, // n.traffic is set below
	}
	n.signer.Once(keys.due)
	n.matches, err = matches.New(matches.Config{
		Results: n.store.Matches, Store: n.store.Matches, History: n.store.History,
		Pool: n.talks, Online: n.topics.Here, Tell: n.topics.Tell, Logger: n.log,
		Chat: matches.Chat{
			Off: n.off("chat"), Line: n.line, Report: n.chat.ReportNearby, Push: func(gateway string, p *linkpb.Push) { n.in.Push(gateway, p) },
			Governed: func(name string) bool {
				g := n.games[name]
				return g == nil || game.TraitsOf(g).Policy.HasAudiences()
			},
		},
		Call: func(ctx context.Context, group game.GroupID, method string, req, reply proto.Message) error {
			return n.member.Call(ctx, group, method, 0, req, reply)
		},
	})
	if err != nil {
		return err
	}
	sender := outbox.New(n.cfg.callShards(n))
	players := directory.Players{
		Accounts: n.store.Accounts, Credited: n.store.Inventories.Credited, Pool: n.lookup,
		Remembered: func(id game.PlayerID) string { return n.coord.Who(id).Name },
	}
	n.coord, err = coordinator.New(coordinator.Config{
		Revocations: keeper, Tell: n.tell, Pacer: func() *raftgroup.Pacer { return n.raft.Pacer() },
		Node: n.name, LedShards: n.cfg.Commit.shards(n.birth), RoomAbsence: roomAbsence(),
		Propose: func(data []byte) leader.Future {
			group, ok := n.raft.Group(raftgroup.Coordinator)
			if !ok {
				return failed{raftgroup.ErrNotLeader}
			}
			return group.Propose(data)
		},
		Confirm: func(ctx context.Context, term uint64) error {
			group, ok := n.raft.Group(raftgroup.Coordinator)
			if !ok {
				return raftgroup.ErrNotLeader
			}
			return group.Confirm(ctx, term)
		},
		Create: sender.Create, MaxCreations: outbox.CreationsAtOnce,
		Push:     func(gateway string, p *linkpb.Push) { n.in.Push(gateway, p) },
		Announce: func(term uint64, leading bool) { n.member.Announce(game.Coordinator, term, leading) },
		Signer:   n.signer.For(n.birth.Cluster),
		Signs:    func() bool { return n.traffic.Signs() }, // n.traffic is set below
		Birth:    n.bootstrap,
		Queues:   n.queues,
		Limits: state.Limits{
			Tables: n.cfg.MaxTables, Matches: n.cfg.MatchLimits.Cluster, ShardMatches: n.cfg.MatchLimits.Shard, OriginMatches: n.cfg.MatchLimits.Address,
		},
		Transfer: n.member.Transfer, TransferRate: n.cfg.MatchLimits.TransferRate,
		SendForfeit: sender.Forfeit,
		Identify:    players.Identify,
		Broadcast:   func(p *linkpb.Push) { n.in.Broadcast(p) },
		Challenges: directory.Challenges{
			Accounts: n.store.Accounts, People: n.store.People, Matches: n.store.Matches, Outbox: n.store.Webhooks,
			Known: n.blocks, Cluster: n.birth.Cluster, Pool: n.talks, Remembered: players.Remembered, Find: n.accounts.Find,
		},
		Renewed: n.birth.Log > 0,
		IsGuest: players.IsGuest, IsCreditedGuest: players.IsCreditedGuest,
		Unrestored: func(match game.TableID, why string) { n.restorer.Refused(match, why) }, // n.restorer is set below
		NoRoomList: n.off("room-list"),
		Line:       n.line,
		HasBlock:   n.hasBlock,
		ReportLine: n.chat.ReportNearby,
		LookupIn:   accounts.LookupIn,
		Mode:       n.catalog.Mode,
		Validate: func(name string, s game.Setup, done func(error)) {
			n.catalog.Validate(n.pools["setups"], name, s, done)
		},
		Games:  slices.Collect(maps.Keys(n.games)),
		Play:   n.catalog.Play,
		Traits: func(name string) game.Traits { return game.TraitsOf(n.catalog.Game(name)) },
		OnView: n.member.OnView,
		Tracer: n.tracer,
		Logger: n.cfg.Logger,
	})
	if err != nil {
		return err
	}
	n.restorer = restore.New(restore.Config{
		Cluster: n.birth.Cluster, Matches: n.store.Matches, Accounts: n.store.Accounts, VoidRound: n.store.Results.VoidRound,
		Coordinator: n.coord, Leads: n.member.ServesCoordinator, Logger: n.log, Carry: n.carryoverRestorer().Restore,
	})
	n.roster, err = roster.Open(roster.Config{
		Node: n.name, Server: string(n.server), File: filepath.Join(n.cfg.Data, viewFile), Level: bootstrap.Level(n.birth), Levels: n.cfg.levels(), Replica: n.coord, Logger: n.log,
		Call: func(ctx context.Context, method string, ask, answer proto.Message) error {
			return n.member.Call(ctx, game.Coordinator, method, 0, ask, answer)
		},
	})
	if err != nil {
		return err
	}
	guards := n.newGuards(keeper)
	if err := n.makeServices(accounts, bots, guards); err != nil {
		return fmt.Errorf("host: %w", err)
	}
	services := make(map[string]ingress.Handler)
	for method, handler := range n.services.Handlers {
		services[method] = handler
	}
	n.in, err = ingress.New(ingress.Config{
		Link: cfg, Methods: wire.NewMethods(), Services: services,
		GoesOn: n.goesOn, Guard: guards.wrap,
		OnLost: n.gatewayLost, Tracer: n.tracer,
		OnEnd: func(process string) { n.topics.Unlinked(process) },
	})
	return err
}

// ended delivers a shard's TableEnded message to the coordinator.
func (n *node) ended(ctx context.Context, m *linkpb.TableEnded) error {
	return n.member.Call(ctx, game.Coordinator, link.MethodEnded, m.Table, m, new(linkpb.TableEndedReply))
}

// spends tells the coordinator that the hands of a game spend from inventories.
func (n *node) spends(ctx context.Context, name string, version uint32) error {
	return n.member.Call(ctx, game.Coordinator, link.MethodSpending, 0, &coordpb.Spending{Game: name, Version: version}, new(coordpb.Spending))
}

// lost is called when the link to another node has broken. If the node also refuses a new connection, its
// process is dead, and the groups that it led need not wait for their timeouts.
func (n *node) lost(l link.Loss) {
	n.losses.add(Loss{Node: l.Name, AtUS: l.At.UnixMicro(), Refused: l.Refused})
	n.log.Warn("link to a node broke", "peer", l.Name, "refused", l.Refused)
	n.member.LinkBroke(l.Name)
	if l.Refused {
		n.member.PeerDied(l.Name)
	}
}

// gatewayLost tells the shards about a lost gateway, whose seats get a time credit and may have to be detached.
func (n *node) gatewayLost(name string, silence time.Duration) {
	for _, r := range n.member.Replicas() {
		r.Shard.GatewayLost(name, silence)
	}
}

// failed is the Future of a proposal that could not be made.
type failed struct{ err error }

func (f failed) Done() <-chan struct{} {
	done := make(chan struct{})
	close(done)
	return done
}

func (f failed) Result() (any, uint64, uint64, error) { return nil, 0, 0, f.err }
