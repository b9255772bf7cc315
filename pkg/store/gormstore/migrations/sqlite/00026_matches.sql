-- +goose Up
-- Correspondence matches: checkpoints while they are open, then results. Nodes of earlier releases ignore them.
CREATE TABLE matches (
    match_id   INTEGER NOT NULL,
    cluster    TEXT    NOT NULL,
    table_id   INTEGER NOT NULL,
    changes    INTEGER NOT NULL,
    parts      INTEGER NOT NULL,
    saved_ms   INTEGER NOT NULL,
    ended_ms   INTEGER NOT NULL,
    spec       BLOB,
    summary    BLOB,
    final_view BLOB,
    PRIMARY KEY (match_id, cluster)
);
CREATE INDEX matches_by_end ON matches (ended_ms, match_id);

CREATE TABLE checkpoint_parts (
    match_id INTEGER NOT NULL,
    cluster  TEXT    NOT NULL,
    part     INTEGER NOT NULL,
    data     BLOB    NOT NULL,
    PRIMARY KEY (match_id, cluster, part)
);

CREATE TABLE match_seats (
    match_id INTEGER NOT NULL,
    cluster  TEXT    NOT NULL,
    seat     INTEGER NOT NULL,
    player   INTEGER NOT NULL,
    name     TEXT    NOT NULL,
    unseen   BOOLEAN NOT NULL,
    ended_ms INTEGER NOT NULL,
    PRIMARY KEY (match_id, cluster, seat)
);
CREATE INDEX match_seats_by_player ON match_seats (player, unseen, ended_ms);

-- +goose Down
DROP TABLE match_seats;
DROP TABLE checkpoint_parts;
DROP TABLE matches;
