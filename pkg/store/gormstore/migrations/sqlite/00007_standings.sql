-- +goose Up
-- How well players play, by mode; '' = all of them.
CREATE TABLE skills (
    player     INTEGER NOT NULL,
    mode       TEXT    NOT NULL,
    mu         REAL    NOT NULL,
    sigma      REAL    NOT NULL,
    rounds     INTEGER NOT NULL,
    reached_ms INTEGER NOT NULL,
    PRIMARY KEY (player, mode)
) WITHOUT ROWID;

-- What hands have brought players, by mode, on a day since 1970 (UTC) and in all (day 0).
CREATE TABLE gains (
    player     INTEGER NOT NULL,
    day        INTEGER NOT NULL,
    mode       TEXT    NOT NULL,
    score      INTEGER NOT NULL,
    reached_ms INTEGER NOT NULL,
    PRIMARY KEY (player, day, mode)
) WITHOUT ROWID;

-- Players whose standing the boards do not show yet.
CREATE TABLE changed_players (
    player     INTEGER PRIMARY KEY,
    settlement INTEGER NOT NULL
);

-- The rating was 1500 for everybody. Builds that still write it share the database while a cluster is upgraded.
CREATE TABLE players_now (
    player INTEGER PRIMARY KEY,
    name   TEXT    NOT NULL,
    rating INTEGER NOT NULL DEFAULT 1500,
    score  INTEGER NOT NULL,
    hands  INTEGER NOT NULL
);
INSERT INTO players_now (player, name, rating, score, hands) SELECT player, name, rating, score, hands FROM players;
DROP TABLE players;
ALTER TABLE players_now RENAME TO players;

-- +goose Down
DROP TABLE changed_players;
DROP TABLE gains;
DROP TABLE skills;
CREATE TABLE players_now (
    player INTEGER PRIMARY KEY,
    name   TEXT    NOT NULL,
    rating INTEGER NOT NULL,
    score  INTEGER NOT NULL,
    hands  INTEGER NOT NULL
);
INSERT INTO players_now (player, name, rating, score, hands) SELECT player, name, rating, score, hands FROM players;
DROP TABLE players;
ALTER TABLE players_now RENAME TO players;
