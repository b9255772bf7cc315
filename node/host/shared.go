package host

import (
	"cmp"
	"crypto/sha256"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"teahouse/node/load/size"
)

// sharedSettings returns the settings that all nodes must agree on, for admin health to compare.
func (n *node) sharedSettings() map[string]string {
	settings := n.cfg.shared()
	settings["shards-per-node"] = fmt.Sprint(n.cfg.Commit.shards(n.birth))
	settings["max-shard-tables"] = fmt.Sprint(cmp.Or(n.shardTables(), 4096))
	var games []string
	for _, g := range n.versions().Games {
		games = append(games, fmt.Sprintf("%s version %d", g.Name, g.Newest))
	}
	settings["game"] = strings.Join(games, ", ")
	return settings
}

// shared is the part of sharedSettings that does not depend on the cluster. A default equals the same value given explicitly.
func (c Config) shared() map[string]string {
	b, oidc := c.Backend, c.Backend.OIDC
	archive, _, _ := strings.Cut(c.Archive, "?") // quotas and endpoints may differ
	settings := make(map[string]string)
	for flag, value := range map[string]any{
		"time-zone": cmp.Or(c.TimeZone, "UTC"), "archive": archive, "redis": digest(c.Redis), "timeout-multiplier": c.TimeoutMultiplier,
		"disable":     strings.Join(slices.Compact(slices.Sorted(slices.Values(c.Disable))), ","),
		"custom RPCs": strings.Join(slices.Sorted(maps.Keys(c.RPCs)), ","),

		"overcommit": c.Overcommit, "full-at": c.Capacity.fullAt(),
		"max-tables": cmp.Or(c.MaxTables, 100_000), "max-matches": cmp.Or(c.MatchLimits.Cluster, 200_000),
		"max-shard-matches": cmp.Or(c.MatchLimits.Shard, 100_000), "max-address-matches": cmp.Or(c.MatchLimits.Address, 2000),
		"max-shard-match-bytes": cmp.Or(c.MatchLimits.ShardBytes, 512<<20), "shrink-after": cmp.Or(c.ShrinkAfter, size.DefaultShrinkAfter),

		"no-guest-login": b.NoGuests, "no-password-login": b.NoPasswords,
		"webhook-url": digest(b.WebhookURL), "webhook-backlog": cmp.Or(b.WebhookBacklog, 1_000_000),
		"app-url": digest(b.AppURL), "app-timeout": cmp.Or(b.AppTimeout, 5*time.Second), "app-rate": cmp.Or(b.AppRate, 10),

		"oidc-issuer": digest(b.Issuer, oidc.Issuers...), "oidc-audience": digest("", b.Audiences...), "oidc-client-id": digest("", oidc.ClientIDs...),
		"oidc-jwks": digest(b.JWKS, oidc.JWKS...), "oidc-name-claim": digest(b.NameClaim, oidc.NameClaims...), "oidc-label": digest(b.Label, oidc.Labels...),
		"oidc-login-url": digest(b.LoginURL, oidc.LoginURLs...), "oidc-former-issuer": digest("", oidc.FormerIssuers...),
	} {
		settings[flag] = strings.ToValidUTF8(fmt.Sprint(value), "")
	}
	return settings
}

// digest stands for the values of a flag, because a URL may contain a secret. It is "" if there are none.
func digest(first string, rest ...string) string {
	values := strings.TrimSpace(strings.Join(append([]string{first}, rest...), "\n"))
	if values == "" {
		return ""
	}
	sum := sha256.Sum256([]byte(values))
	return fmt.Sprintf("digest %x", sum[:4])
}
