package gormstore

// table holds the facts about a table that the schema lacks. SCHEMA.md and the accounts' privileges are generated from it.
type table struct {
	name   string
	row    string // what one row represents
	writer string
	kept   string // retention period
	// service lists the nodes' privileges besides SELECT. An insert that ignores duplicates needs UPDATE.
	service string
	// reports lists the columns that the reports account may read: "*" = all, "" = none.
	reports string
}

// tables lists all tables. Only nodes may read game state and other sensitive data.
func tables() []table {
	const (
		always    = "forever"
		kept      = "the retention period (`--keep`)"
		ended     = "until it expires"
		settling  = "hand settlement"
		accounted = "as long as the account"
		guests    = "forever; for a guest without a credited inventory, until inactive for the retention period"
	)
	return []table{
		{"settlements", "a finished hand", settling, kept, "INSERT, UPDATE, DELETE", "*"},
		{"scores", "a seat of a finished hand; player 0 is a bot; a round's last hand has `place` (0 = not known) and, if it is rated, `rating_change` and `rating_after`", settling + "; account deletion removes the name", kept, "INSERT, UPDATE, DELETE", "*"},
		{"archives", "the record of a finished hand, including hidden tiles; if `pack` is set, the record is in that pack and `data` is empty", settling, kept, "INSERT, UPDATE, DELETE", ""},
		{"packs", "an object in the archive store that holds the records of many hands", "the coordinator's leader", "as long as any of its records", "INSERT, DELETE", "*"},
		{"players", "a player's totals over all hands", settling, guests + " (`--keep`)", "INSERT, UPDATE, DELETE", "*"},
		{"voided_tables", "a table whose round ended without a last hand", "the shard's leader, or an operator who declares the shard lost", always, "INSERT, UPDATE", "*"},
		{"matches", "a correspondence match: the head of its checkpoint while `ended_ms` is 0, and then its result", "the shard's leader", "while it is open, and then for " + kept, "INSERT, UPDATE, DELETE", "match_id, cluster, table_id, saved_ms, ended_ms"},
		{"checkpoint_parts", "up to 1 MiB of the state of an open correspondence match, including its secret and hidden state", "the shard's leader", "until the match ends", "INSERT, UPDATE, DELETE", ""},
		{"match_seats", "a seat of a finished correspondence match; player 0 is a bot", "the shard's leader; account deletion removes the name", kept, "INSERT, UPDATE, DELETE", "*"},
		{"match_members", "a player of a correspondence match that has chat, with the last message read; `departure` is not 0 while the match continues without the player", "match chat, and the shard's leader", "as long as the match", "INSERT, UPDATE, DELETE", ""},
		{"webhooks", "an event in the webhook outbox; `state` is 0 for pending, 1 for delivered, 2 for dropped and 3 for kept while webhooks were off", settling + ", checkpoints, and the coordinator's leader", "while pending, and then for at most 7 days", "INSERT, UPDATE, DELETE", "*"},
		{"unpaired_events", "the beginning of a stay or a challenge, under the id that the webhook of its end will have", "the leaders of the shard and of the coordinator", "until that end", "INSERT, UPDATE, DELETE", "*"},
		{"refills", "the points granted to a player who had too few to play, less the scores of games without stakes", "joining a queue, and settlement", guests, "INSERT, UPDATE, DELETE", "*"},
		{"skills", "a player's rating in a mode; '' = all modes", "the settlement of a round's last hand", guests, "INSERT, UPDATE, DELETE", "*"},
		{"gains", "a player's score in a mode on one day, counted from 1970 (`--time-zone`); day 0 = all time", settling, kept + "; day 0 " + guests, "INSERT, UPDATE, DELETE", "*"},
		{"inventories", "a player's inventory in a game, as JSON in `data`; `requests` identifies the player's last requests; it is credited, that is a backend may have written it, unless `uncredited` equals `revision`", "the shard's leader, " + settling + ", players and backends", accounted + "; a guest's is deleted with its totals", "INSERT, UPDATE, DELETE", "player, game, changed_ms"},
		{"changed_players", "a player whose leaderboard entries are out of date", settling, "until the coordinator's leader has updated them, about a second later", "INSERT, UPDATE, DELETE", "*"},
		{"accounts", "a registered player", "node/services/login", "until its owner deletes it", "INSERT, UPDATE, DELETE", "player, name, created_ms, renamed_ms, banned"},
		{"names", "a name's owner and the expiry of its reservation", "node/services/login", accounted, "INSERT, UPDATE, DELETE", "*"},
		{"external_logins", "the account or guest of a user of an OIDC provider; with an empty `issuer`, `subject` is ISSUER#OID of an Entra user", "node/services/login", accounted + "; a guest's is deleted with its totals", "INSERT, UPDATE, DELETE", "player, issuer, subject"},
		{"erasures", "a deleted account's tombstone against late writes; its name may still appear in scores and chat_lines, up to these keys", "node/services/login", "until the player's totals expire, or forever if there are none; names are replaced within a day", "INSERT, UPDATE, DELETE", "*"},
		{"guests", "a guest's name and latest visit, to the day", "the nodes, after logins and token renewals", "until the guest registers; without a credited inventory, at most 32 days after the visit", "INSERT, UPDATE, DELETE", "*"},
		{"revocations", "a revoked login; with `earlier`, also all earlier logins of its player", "the coordinator's leader", kept + " after its tokens have expired; forever for a guest with a credited inventory", "INSERT, UPDATE, DELETE", "*"},
		{"rungs", "a bot's ladder standing and its current hand, including hidden tiles", "node/services/ladder", accounted, "INSERT, UPDATE, DELETE", "player, deals, mean, sure, ranked"},
		{"friends", "one side of a friendship or friend request; each pair has two rows", "node/services/people", accounted, "INSERT, UPDATE, DELETE", ""},
		{"blocks", "one player's block of another", "node/services/people", accounted, "INSERT, UPDATE, DELETE", ""},
		{"chat_lines", "a chat message, in the lobby (`low` and `high` are 0), private (`low` is the smaller player id) or in a correspondence match (`low` is its id and `high` is -1; `withheld` has a bit for each seat that does not receive it)", "node/services/chat, and match chat", kept + "; in a match, at most as long as that", "INSERT, UPDATE, DELETE", ""},
		{"chat_talks", "one player's view of a private conversation, with its last message number; if `other` is -1, the message counter of the match `player`", "node/services/chat", kept + " after its last message, and as long as any of its messages", "INSERT, UPDATE, DELETE", ""},
		{"chat_reports", "a report of a chat message, with the surrounding messages; `other` is 0 in the lobby, the other player in a private conversation, or minus the table id or room code", "node/services/chat", kept, "INSERT, UPDATE, DELETE", "*"},
		{"mutes", "a muted player and the mute's expiry", "operators", ended, "INSERT, UPDATE, DELETE", "*"},
		{"bans", "a banned guest or account, and the ban's end; for an account, `accounts.banned` decides", "operators", "until the ban ends", "INSERT, UPDATE, DELETE", "*"},
		{"replaced_names", "a name that a moderator has withdrawn, and its replacement", "operators", "until its player is deleted", "INSERT, UPDATE, DELETE", "*"},
		{"cleanups", "unfinished work on a player's history: `task` 1 deletes messages, and the others replace the name, in the rows with keys up to `up_to`", "operators and account deletion; the coordinator's leader does the work", "until the work is done", "INSERT, UPDATE, DELETE", "*"},
		{"chat_limits", "the hands that a guest needs for public chat, -1 = accounts only; there is at most one row", "operators", always, "INSERT, UPDATE", "*"},
		{"announcements", "an announcement to all players", "operators", ended, "INSERT, DELETE", "*"},
		{"reports", "one player's report of another", "the shard's leader", kept, "INSERT, UPDATE, DELETE", "*"},
		{"deeds", "an audit log entry", "the node that has decided the action", kept, "INSERT, DELETE", "*"},
		{"links", "a share link to a finished hand, which keeps that hand from expiring", "node/services/archive", "until its player revokes it or is deleted", "INSERT, UPDATE, DELETE", "*"},
		{"nameless", "a player who stays anonymous in shared hands", "node/services/archive", always, "INSERT, UPDATE, DELETE", "*"},
		{"dailies", "the daily deal for a day, counted from 1970 (`--time-zone`)", "node/services/daily, a day before", always, "INSERT, UPDATE", ""},
		{"attempts", "a player's attempt at a daily deal, including hidden tiles", "node/services/daily", kept, "INSERT, UPDATE, DELETE", "player, day, at_ms, answers, done, points, streak"},
		{"daily_scores", "the number of players with a given score in a daily deal", "node/services/daily", always, "INSERT, UPDATE", "*"},
		{"buckets", "a bucket for another project's objects, or for players' clips; used counts the bytes in the object store", "operators (`admin objects`)", "until an operator drops it", "INSERT, UPDATE, DELETE", "*"},
		{"bucket_keys", "an access key for an owner's buckets; the secret is stored in plain text because signatures need it", "operators (`admin objects`)", "until an operator drops it", "INSERT, DELETE", "access, owner, reads_only, made_ms"},
		{"objects", "an object in a bucket; if `upload` is set, it is still being uploaded or has been deleted", "node/storage/buckets", "until its owner deletes it, at most `keep_ms`", "INSERT, UPDATE, DELETE", "*"},
		{"object_parts", "a part of an object", "node/storage/buckets", "as long as the object", "INSERT, UPDATE, DELETE", "*"},
		{"object_pieces", "a piece of a part in the object store", "node/storage/buckets", "until it is deleted from the object store", "INSERT, DELETE", "*"},
		{"births", "the cluster's bootstrap record; there is one row", "the nodes that bootstrap the cluster", always, "INSERT, UPDATE", "*"},
		{"carryover", "a part of the coordinator's state that a restore keeps; `kind` 0 is the nodes' settings without their secrets, 1 the operators' settings, 2 a rated challenge that counts toward a limit, 3 a challenge, 4 a correspondence ticket and 5 a queue penalty", "the coordinator's leader", "as long as the coordinator has it", "INSERT, UPDATE, DELETE", ""},
		{"marks", "the progress of a background task, such as saving revocations; the time of a node's last write or test write, or one in which no node wrote; a retention period of the cluster or a node; a takedown of content; or a revoked certificate, public token key or other setting that a restore keeps", "the nodes", always, "INSERT, UPDATE", "*"},
		{"retention", "the highest term of a leader that has deleted expired data; there is one row", "the coordinator's leader", always, "INSERT, UPDATE", "*"},
		{"goose_db_version", "an applied migration", "migrations", always, "", "*"},
	}
}
