// Package inventory lets players and backends read and change inventories outside a table. Tables read them through node/shard, and
// change them in the settlement.
//
// Every write names the version that it has read, so none overwrites a settlement. No transaction is open while the game's rules run.
//
// While a table holds an inventory, a write may only add to it. Any other one reads the version, asks the coordinator, and then writes.
// The coordinator knows a table before it reads an inventory, and that read changes the version. So either the table gets the write's
// result, or the write starts over and is refused. No lock is stored, so none outlasts its table.
//
// node/host wires the package.
package inventory

import (
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/binary"
	"errors"
	"fmt"
	"log/slog"
	"slices"
	"strconv"
	"time"

	"golang.org/x/time/rate"
	"google.golang.org/protobuf/proto"

	"teahouse/node/runtime/home"
	"teahouse/node/runtime/memo"
	"teahouse/node/runtime/service"
	"teahouse/node/table/policy"
	"teahouse/pkg/base/panics"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/versions"
	"teahouse/pkg/game"
	"teahouse/pkg/game/script"
	"teahouse/pkg/store"
	"teahouse/pkg/wire/wirepb"
)

const (
	// A player's rate limit for changes.
	changeBurst      = 10
	changesPerSecond = 2
	maxRequesters    = 100_000 // the least active players' are evicted

	maxKey = 255 // bytes of an idempotency key
	// keptRequests exceeds changeBurst, so that a client may resend all of its open requests after a reconnect.
	keptRequests = 16
	// maxTries limits how often a request starts over because another write came first.
	maxTries = 4
	// maxInRules limits the calls that wait for a game's rules, so that a slow script cannot take the whole pool.
	maxInRules = 8
	// maxQueued does the same for the calls that wait for another request of their player, and for those that wait for a round.
	maxQueued = changeBurst
	// releaseWait is how long a request waits for the end of a round, which players learn just before the coordinator does.
	releaseWait = 250 * time.Millisecond
)

var errTooMany = game.Errorf(wirepb.Code_BUSY, "too many inventory requests in progress; retry shortly")

// Store is the database; gormstore.InventoryStore describes the methods.
type Store interface {
	Inventory(ctx context.Context, player game.PlayerID, name string) (store.StoredInventory, error)
	WriteInventory(context.Context, store.StoredInventory) (version string, err error)
	ConfirmInventory(context.Context, store.StoredInventory) error
}

// Config describes a Service. All fields are required.
type Config struct {
	Store  Store
	Games  map[string]game.Game
	Names  home.Remembered // omits the players that the cluster does not know
	Level  func() uint32   // returns the cluster level
	Pool   home.Pool
	Logger *slog.Logger
	// Playing asks the coordinator, and returns AT_TABLE if a table holds the player's inventory.
	Playing func(context.Context, *linkpb.Inventory) error
}

// Service is safe for concurrent use.
type Service struct {
	cfg                      Config
	calls                    *home.Calls
	requesters               *memo.Cache[game.PlayerID, *requester]
	inRules, queued, atTable chan struct{} // semaphores
}

// requester is a player that has sent requests.
type requester struct {
	limiter *rate.Limiter
	turn    chan struct{} // full while one of its requests runs
}

func newRequester() *requester {
	return &requester{limiter: rate.NewLimiter(changesPerSecond, changeBurst), turn: make(chan struct{}, 1)}
}

// New returns the service.
func New(cfg Config) (*Service, error) {
	calls, err := home.New(home.Config{Pool: cfg.Pool, Logger: cfg.Logger})
	if err != nil {
		return nil, fmt.Errorf("inventory: %w", err)
	}
	requesters := memo.New(memo.Options[game.PlayerID, *requester]{MaximumSize: maxRequesters})
	return &Service{
		cfg: cfg, calls: calls, requesters: requesters,
		inRules: make(chan struct{}, maxInRules), queued: make(chan struct{}, maxQueued), atTable: make(chan struct{}, maxQueued),
	}, nil
}

// Methods returns the handlers of the players' calls.
func (s *Service) Methods() service.Methods {
	return service.Methods{wirepb.MethodInventoryGet: s.handleGet, wirepb.MethodInventoryChange: s.handleChange}
}

func (s *Service) handleGet(_ string, req *linkpb.Request, reply service.Reply) {
	var m wirepb.InventoryRequest
	s.calls.Answer(req, &m, reply, func(ctx context.Context) (proto.Message, error) {
		current, _, err := s.read(ctx, game.PlayerID(req.Player), m.Game)
		return &wirepb.InventoryReply{Json: string(current.JSON)}, err
	})
}

func (s *Service) handleChange(_ string, req *linkpb.Request, reply service.Reply) {
	var m wirepb.InventoryChangeRequest
	s.calls.Answer(req, &m, reply, func(ctx context.Context) (proto.Message, error) {
		changed, err := s.change(ctx, game.PlayerID(req.Player), &m)
		return &wirepb.InventoryReply{Json: string(changed)}, err
	})
}

// Declared returns a game's current declaration, or nil if it has no inventories. g may be nil.
func Declared(g game.Game) *game.Inventory {
	if scripted, is := g.(*script.Game); is {
		g = scripted.Current()
	}
	if g == nil || !policy.HasInventories(game.TraitsOf(g).Policy) {
		return nil
	}
	return game.TraitsOf(g).Policy.Inventory
}

// read returns a player's inventory, which is the initial one unless stored is true.
func (s *Service) read(ctx context.Context, player game.PlayerID, name string) (v store.StoredInventory, stored bool, err error) {
	declared := Declared(s.cfg.Games[name])
	if declared == nil {
		return v, false, game.Errorf(wirepb.Code_NOT_FOUND, "there is no game %.64q with inventories", name)
	}
	v, err = s.cfg.Store.Inventory(ctx, player, name)
	if err != nil || v.JSON != nil {
		v.JSON = declared.Complete(v.JSON)
		return v, err == nil, err
	}
	v.JSON = declared.Initial
	return v, false, nil
}

// change applies a player's request, unless the inventory already has its effect, and returns the inventory.
func (s *Service) change(ctx context.Context, player game.PlayerID, m *wirepb.InventoryChangeRequest) ([]byte, error) {
	if m.IdempotencyKey == "" || len(m.IdempotencyKey) > maxKey {
		return nil, game.Errorf(wirepb.Code_BAD_REQUEST, "an idempotency key of 1 to %d bytes is required", maxKey)
	}
	from := s.requesters.GetOrCreate(player, newRequester)
	if !from.limiter.Allow() {
		return nil, game.Errorf(wirepb.Code_TOO_OFTEN, "rate limit: a burst of %d requests, then %d a second", changeBurst, changesPerSecond)
	}
	request, err := game.CompactInventoryRequest([]byte(m.Json))
	if err != nil {
		return nil, game.Errorf(wirepb.Code_BAD_REQUEST, "%v", err)
	}
	if err := s.awaitTurn(ctx, from); err != nil {
		return nil, err
	}
	defer func() { <-from.turn }()
	id := requestID(m.IdempotencyKey, request)
	for range maxTries {
		v, _, err := s.read(ctx, player, m.Game)
		if err != nil || slices.Contains(v.Requests, id) {
			return v.JSON, err
		}
		if slices.ContainsFunc(v.Requests, func(other uint64) bool { return other>>requestBits == id>>requestBits }) {
			return nil, game.Errorf(wirepb.Code_BAD_REQUEST, "this idempotency key was used for another request")
		}
		changed, err := s.attempt(ctx, m.Game, v, id, request)
		if game.CodeOf(err, wirepb.Code_OK) != wirepb.Code_INVENTORY_CHANGED {
			return changed, err
		}
	}
	return nil, game.Errorf(wirepb.Code_BUSY, "the inventory keeps changing; retry shortly")
}

// attempt applies a request to the inventory that was read. Its error is INVENTORY_CHANGED if that one is out of date.
func (s *Service) attempt(ctx context.Context, name string, v store.StoredInventory, id uint64, request []byte) ([]byte, error) {
	changed, err := s.askRules(name, v.JSON, request)
	if err != nil || !s.passesHolder(name, v.JSON, changed) { // the holder's rewards may also make up for a rejection
		if err := s.checkFree(ctx, v.Player, name); err != nil {
			return nil, err
		}
	}
	if game.CodeOf(err, wirepb.Code_OK) == wirepb.Code_APP_REFUSED {
		// A rejection ends the client's doubt, but the read may have missed an earlier attempt that was still committing.
		return nil, cmp.Or(s.cfg.Store.ConfirmInventory(ctx, v), err)
	}
	if err != nil {
		return nil, err
	}
	v.JSON = changed
	v.Requests = append(v.Requests[max(len(v.Requests)-keptRequests+1, 0):], id)
	_, err = s.cfg.Store.WriteInventory(ctx, v)
	return changed, err
}

// passesHolder reports whether a write may go through while a table holds the inventory, because the settlement merges the two.
func (s *Service) passesHolder(name string, before, after []byte) bool {
	return versions.Holders.At(s.cfg.Level()) && Declared(s.cfg.Games[name]).OnlyAdds(before, after)
}

// checkFree returns AT_TABLE while a table holds a player's inventory in a game.
func (s *Service) checkFree(ctx context.Context, player game.PlayerID, name string) error {
	if !versions.CurrentInventories.At(s.cfg.Level()) {
		return nil
	}
	question := &linkpb.Inventory{Player: strconv.FormatUint(uint64(player), 10), Game: name}
	err := s.cfg.Playing(ctx, question)
	if game.CodeOf(err, wirepb.Code_OK) == wirepb.Code_AT_TABLE && s.awaitRelease(ctx) {
		err = s.cfg.Playing(ctx, question)
	}
	switch {
	case err == nil:
		return nil
	case game.CodeOf(err, wirepb.Code_OK) == wirepb.Code_AT_TABLE:
		return game.Errorf(wirepb.Code_AT_TABLE, "the inventory is in use at a table or in a match; try again after its end")
	}
	return game.Errorf(wirepb.Code_UNAVAILABLE, "the coordinator cannot say whether the inventory is in use; retry shortly")
}

// awaitRelease waits for releaseWait, unless too many calls do. It reports whether it has.
func (s *Service) awaitRelease(ctx context.Context) bool {
	select {
	case s.atTable <- struct{}{}:
		defer func() { <-s.atTable }()
	default:
		return false
	}
	select {
	case <-time.After(releaseWait):
		return true
	case <-ctx.Done():
		return false
	}
}

// requestBits is how many low bits of a request's id depend on its text. The others depend only on its idempotency key.
const requestBits = 24

func requestID(key string, request []byte) uint64 {
	ofKey, ofRequest := sha256.Sum256([]byte(key)), sha256.Sum256(request)
	return binary.BigEndian.Uint64(ofKey[:])<<requestBits | binary.BigEndian.Uint64(ofRequest[:])>>(64-requestBits)
}

// awaitTurn lets a player's requests run one at a time, because all but one of those that have read the same version must start over.
func (s *Service) awaitTurn(ctx context.Context, from *requester) error {
	select {
	case from.turn <- struct{}{}:
		return nil
	default:
	}
	select {
	case s.queued <- struct{}{}:
		defer func() { <-s.queued }()
	default:
		return errTooMany
	}
	select {
	case from.turn <- struct{}{}:
		return nil
	case <-ctx.Done():
		return errTooMany
	}
}

// askRules calls a game's change function. Its error has a code.
func (s *Service) askRules(name string, inventory, request []byte) (changed []byte, err error) {
	select {
	case s.inRules <- struct{}{}:
		defer func() { <-s.inRules }()
	default:
		return nil, errTooMany
	}
	err = errors.ErrUnsupported
	if rules, is := s.cfg.Games[name].(game.InventoryChanger); is {
		err = panics.Try(func() (err error) {
			changed, err = rules.ChangeInventory(inventory, request)
			return err
		})
	}
	switch {
	case errors.Is(err, errors.ErrUnsupported):
		return nil, game.Errorf(wirepb.Code_NOT_FOUND, "players cannot change their inventories in this game")
	case err != nil && game.CodeOf(err, wirepb.Code_INTERNAL) == wirepb.Code_INTERNAL:
		s.cfg.Logger.Warn("a game's inventory function failed", "game", name, "error", err)
		return nil, game.Errorf(wirepb.Code_INTERNAL, "the game failed on this request; the inventory is unchanged")
	case err != nil:
		return nil, err
	}
	changed, err = Declared(s.cfg.Games[name]).AfterRequest(inventory, request, changed)
	if err != nil {
		return nil, game.Errorf(wirepb.Code_APP_REFUSED, "%v", err)
	}
	return changed, nil
}

// Read returns a player's inventory to a backend.
func (s *Service) Read(ctx context.Context, player game.PlayerID, name string) (store.StoredInventory, error) {
	v, stored, err := s.read(ctx, player, name)
	if err == nil && !stored && s.cfg.Names(ctx, player)[player] == "" {
		err = game.Errorf(wirepb.Code_NOT_FOUND, "player %d is not known", player)
	}
	return v, err
}

// Write replaces a player's inventory for a backend that has read this version, and returns the new one.
func (s *Service) Write(ctx context.Context, player game.PlayerID, name string, text []byte, version string) (store.StoredInventory, error) {
	v, err := s.Read(ctx, player, name)
	if err != nil {
		return v, err
	}
	if version == "" {
		return v, game.Errorf(wirepb.Code_BAD_REQUEST, "the version that was read is required")
	}
	changed, err := Declared(s.cfg.Games[name]).AfterWrite(v.JSON, text)
	if err != nil {
		return v, game.Errorf(wirepb.Code_BAD_REQUEST, "%v", err)
	}
	if version != v.Version { // only a comparison with that version shows whether the write takes anything away
		return v, store.ErrInventoryChanged
	}
	if versions.Holders.At(s.cfg.Level()) && !s.passesHolder(name, v.JSON, changed) {
		if err := s.checkFree(ctx, player, name); err != nil {
			return v, err
		}
	}
	v.JSON, v.Credit = changed, true
	v.Version, err = s.cfg.Store.WriteInventory(ctx, v)
	return v, err
}
