-- Makes the MariaDB database of a new cluster 402 days old, in the last release's schema. The session has @hands and @veteran, a real
-- account. Every table grows with @hands, and so does the veteran's history. Each kind of data is two days past its retention.
-- The made-up players begin at @base: the odd ones are accounts, and the even ones guests.
SET @day = 86400000, @now = UNIX_TIMESTAMP() * 1000 - 7200000, @base = 4000000000000000, @table = 900 << 40,
    @cluster = (SELECT cluster FROM births), @name = (SELECT name FROM accounts WHERE player = @veteran),
    @players = @hands DIV 40, @lines = @hands DIV 10, @few = @hands DIV 50, @recent = @hands * 92 DIV 402, @waiting = 2048;

-- The veteran has every 50th hand.
INSERT INTO settlements (id, cluster, table_id, hand, hash, game, queue, stake, last, finished_ms)
    SELECT seq, @cluster, @table + seq, 1, UNHEX(SHA2(seq, 256)), 'gomoku', 'gomoku', 1, TRUE, @now - (@hands - seq) * (402 * @day DIV @hands)
    FROM seq_1_to_1000000000 WHERE seq <= @hands;
INSERT INTO scores (settlement_id, seat, player, name, score)
    SELECT id, seat, IF(id % 50 + seat = 0, @veteran, @base + 1 + (id DIV 40 + seat) % @players), IF(id % 50 + seat = 0, @name, 'Member'), 1 - 2 * seat
    FROM settlements STRAIGHT_JOIN (SELECT 0 AS seat UNION SELECT 1) seats;
-- No store has these packs.
INSERT INTO packs (id, object, size, place, made_ms)
    SELECT seq, UNHEX(SHA2(seq, 256)), 1, 'ring:', @now FROM seq_1_to_1000000000 WHERE seq <= @recent DIV 32 + 1;
INSERT INTO archives (settlement_id, data, pack, length)
    SELECT id, '', 1 + (@hands - id) DIV 32, 1 FROM settlements WHERE id > @hands - @recent AND id <= @hands - @waiting;
INSERT INTO archives (settlement_id, data) SELECT id, REPEAT(HEX(hash), 64) FROM settlements WHERE id > @hands - @waiting;

INSERT INTO players (player, name, score, hands)
    SELECT @base + seq, CONCAT(IF(seq % 2, 'Member', 'guest-'), seq), seq % 2001, 40 FROM seq_1_to_1000000000 WHERE seq <= @players;
INSERT INTO accounts (player, name, name_key, password, created_ms, renamed_ms, banned, logins)
    SELECT p.player, p.name, CONCAT('rnernber', p.player), '', @now, 0, FALSE, '[{"Since":"2020-01-01T00:00:00Z"}]' FROM players p WHERE player > @base AND player % 2;
INSERT INTO names (name_key, player, until_ms) SELECT name_key, player, 9223372036854775807 FROM accounts WHERE player > @base;
INSERT INTO guests (player, name, seen_ms)
    SELECT player, name, @now - (player - @base) * (40 * @day DIV @players) FROM players WHERE player > @base AND player % 2 = 0;
INSERT INTO skills (player, mode, mu, sigma, rounds, reached_ms) SELECT player, '', 25, 8, 40, @now FROM players WHERE player > @base;
INSERT INTO gains (player, day, mode, score, reached_ms)
    SELECT player, day, 'aged', score, @now FROM players, (SELECT 0 AS day UNION SELECT @now DIV @day - 200 UNION SELECT @now DIV @day - 402) days WHERE player > @base;
INSERT INTO friends (player, other, state, at_ms) SELECT player, player ^ 2, 3, @now FROM accounts WHERE player > @base;
INSERT INTO bans (player, name, guest, until_ms) SELECT player, name, TRUE, 9223372036854775807 FROM guests WHERE player > @base AND player % 20 = 0;
INSERT INTO revocations (player, family, earlier, until_ms)
    SELECT player, 1, FALSE, @now - (player - @base) * (440 * @day DIV @players) FROM players WHERE player > @base;

-- The veteran has every tenth message of the lobby, and a half of the matches and reports.
INSERT INTO chat_lines (low, high, number, player, name, text, emote, at_ms, say_key, hidden)
    SELECT 0, 0, seq, IF(seq % 10, @base + 1 + seq % @players, @veteran), IF(seq % 10, 'Member', @name), 'good game', 0,
        @now - (@lines - seq) * (92 * @day DIV @lines), seq * 2654435761 % 4294967296, FALSE
    FROM seq_1_to_1000000000 WHERE seq <= @lines;
INSERT INTO chat_talks (player, other, given, last, unread, at_ms) VALUES (0, 0, @lines, 0, 0, @now);
INSERT INTO chat_talks (player, other, given, last, unread, at_ms)
    SELECT player, other, 1, 1, 0, @now - (LEAST(player, other) - @base) * (480 * @day DIV @players) FROM friends;
INSERT INTO matches (match_id, cluster, table_id, changes, parts, saved_ms, ended_ms)
    SELECT @table + seq, @cluster, @table + seq, 1, 0, @now, @now - (@few - seq) * (100 * @day DIV @few) FROM seq_1_to_1000000000 WHERE seq <= @few;
INSERT INTO match_seats (match_id, cluster, seat, player, name, unseen, ended_ms)
    SELECT match_id, cluster, seat, IF(match_id % 2 + seat, @base + 1 + (match_id + seat) % @players, @veteran), IF(match_id % 2 + seat, 'Member', @name), match_id % 3 = 0, ended_ms
    FROM matches, (SELECT 0 AS seat UNION SELECT 1) seats;
INSERT INTO reports (cluster, table_id, about, player, hand, text, at_ms, resolved)
    SELECT @cluster, @table + seq * 50, IF(seq % 2, @base + 1, @veteran), @base + seq, 1, 'slow', @now - (@few - seq) * (440 * @day DIV @few), seq % 10 > 0
    FROM seq_1_to_1000000000 WHERE seq <= @few;
INSERT INTO chat_reports (player, other, number, about, text, around, at_ms, resolved)
    SELECT player, 0, 1, about, 'rude', JSON_COMPACT(JSON_ARRAY(JSON_OBJECT('Player', about, 'Name', IF(about = @veteran, @name, 'Member')))), at_ms, resolved FROM reports;
INSERT INTO links (token, settlement_id, player, at_ms) SELECT CONCAT('aged', player), table_id - @table, player, at_ms FROM reports;
INSERT INTO webhooks (event_id, type, table_id, data, created_ms, state, due_ms, attempts, failure)
    SELECT CONCAT('evt_', match_id, '_end_aged'), 'round.ended', match_id, '{}', @now, 1, @now, 1, '' FROM matches;
INSERT INTO deeds (cluster, at_ms, who, origin, what, outcome, detail)
    SELECT @cluster, @now, 'operator', '', CONCAT('mute ', @base + seq), 'OK', '' FROM seq_1_to_10000;

ANALYZE TABLE settlements, scores, packs, archives, players, accounts, names, guests, skills, gains, friends, bans, revocations,
    chat_lines, chat_talks, matches, match_seats, reports, chat_reports, links, webhooks, deeds;
