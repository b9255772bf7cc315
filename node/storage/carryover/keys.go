package carryover

import (
	"context"
	"encoding/base64"
	"log/slog"
	"maps"
	"slices"
	"strings"
	"sync/atomic"

	"teahouse/pkg/store/gormstore"
)

// The marks that say under which circumstances the token keys were last saved.
const (
	keyOriginMarks = "token_keys:"
	generationMark = keyOriginMarks + "generation"
	authorityMark  = keyOriginMarks + "authority"
)

// Marks is the part of gormstore.MarkStore in which the token keys are saved.
type Marks interface {
	Marks(ctx context.Context, prefix string) (map[string]int64, error)
	SaveMarks(ctx context.Context, replace, higher map[string]int64) error
}

// Keys saves the public keys of session tokens in the database, so that saved logins outlive the loss of all key files.
//
// Normally the gateways' files decide which keys count, also after a restore. A cluster that is restored with another CA has lost its
// files, so it inherits the saved keys, and its gateways accept those too until an operator withdraws them.
//
// One goroutine calls Step and Forget, and any may call Inherited.
type Keys struct {
	Store      Marks
	Generation uint64       // the log time at which the cluster was last restored; 0 = never
	Authority  func() int64 // identifies the CA of this node's certificate
	// InUse returns the keys in the files of this node and of the gateways. complete is false while no gateway has reported.
	InUse  func() (keys [][]byte, complete bool)
	Logger *slog.Logger

	inherited atomic.Pointer[[][]byte] // nil = not read yet
	saved     []string                 // the marks of the keys that were in use at the last step; nil = the next step reads the database
	steps     uint64
}

// Inherited returns the keys that gateways are to accept besides their own. known is false until a step has read them.
func (k *Keys) Inherited() (keys [][]byte, known bool) {
	if read := k.inherited.Load(); read != nil {
		return *read, true
	}
	return nil, k.Generation == 0
}

// Forget drops what the steps have read, as they must while another node leads.
func (k *Keys) Forget() {
	k.inherited.Store(nil)
	k.saved = nil
}

// Step brings the database up to date, and reads the inherited keys. Only the coordinator's leader calls it.
func (k *Keys) Step(ctx context.Context) error {
	keys, complete := k.InUse()
	var inUse []string
	for _, key := range keys {
		inUse = append(inUse, gormstore.TokenKeyMarks+base64.RawURLEncoding.EncodeToString(key))
	}
	slices.Sort(inUse)
	inUse = slices.Compact(inUse)
	k.steps++
	if slices.Equal(inUse, k.saved) && k.steps%checkEvery != 0 {
		return nil
	}
	k.saved = nil
	states, err := k.Store.Marks(ctx, gormstore.TokenKeyMarks)
	if err != nil {
		return err
	}
	origin, err := k.Store.Marks(ctx, keyOriginMarks)
	if err != nil {
		return err
	}
	next := map[string]int64{generationMark: int64(k.Generation), authorityMark: k.Authority()}
	filesLost := origin[generationMark] != next[generationMark] && origin[authorityMark] != next[authorityMark]
	for name, state := range states {
		switch {
		case state == gormstore.TokenKeyInUse && filesLost:
			state = gormstore.TokenKeyInherited
		case state == gormstore.TokenKeyInUse && complete:
			state = gormstore.TokenKeyWithdrawn
		}
		next[name] = state
	}
	for _, name := range inUse {
		next[name] = gormstore.TokenKeyInUse
	}
	inherited := keysIn(next, gormstore.TokenKeyInherited)
	maps.Copy(states, origin)
	maps.DeleteFunc(next, func(name string, value int64) bool { return states[name] == value })
	if err := k.Store.SaveMarks(ctx, next, nil); err != nil {
		return err
	}
	if filesLost && len(inherited) > 0 {
		k.Logger.Warn("the cluster was restored with new keys, and accepts the tokens of its previous ones; "+
			"if those were stolen, run: database token-keys --withdraw", "keys", len(inherited))
	}
	k.inherited.Store(&inherited)
	if complete {
		k.saved = inUse
	}
	return nil
}

// keysIn returns the keys whose marks have a state.
func keysIn(marks map[string]int64, state int64) (keys [][]byte) {
	for _, name := range slices.Sorted(maps.Keys(marks)) {
		text, isKey := strings.CutPrefix(name, gormstore.TokenKeyMarks)
		key, err := base64.RawURLEncoding.DecodeString(text)
		if isKey && err == nil && marks[name] == state {
			keys = append(keys, key)
		}
	}
	return keys
}

// SavedKeys returns the saved token keys that have a state, such as gormstore.TokenKeyInherited.
func SavedKeys(ctx context.Context, store Marks, state int64) ([][]byte, error) {
	states, err := store.Marks(ctx, gormstore.TokenKeyMarks)
	return keysIn(states, state), err
}

// WithdrawKeys makes the gateways' files alone decide which keys count. It withdraws all keys, including those that a restored cluster
// has yet to inherit. The coordinator's leader then saves those in use again.
func WithdrawKeys(ctx context.Context, store Marks) error {
	states, err := store.Marks(ctx, gormstore.TokenKeyMarks)
	if err != nil {
		return err
	}
	for name := range states {
		states[name] = gormstore.TokenKeyWithdrawn
	}
	return store.SaveMarks(ctx, states, nil)
}
