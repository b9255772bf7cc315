-- +goose Up
-- Bans with their ends, names that moderators have replaced, and the limit on public chat. Nodes of earlier releases ignore them.
CREATE TABLE bans (
    player   INTEGER NOT NULL PRIMARY KEY,
    name     TEXT    NOT NULL,
    guest    BOOLEAN NOT NULL,
    until_ms INTEGER NOT NULL
);
CREATE INDEX bans_by_end ON bans (until_ms);
CREATE INDEX bans_by_name ON bans (name COLLATE NOCASE);

CREATE TABLE replaced_names (
    player    INTEGER NOT NULL PRIMARY KEY,
    name      TEXT    NOT NULL,
    withdrawn TEXT    NOT NULL
);

CREATE TABLE chat_limits (
    one   INTEGER NOT NULL PRIMARY KEY,
    hands INTEGER NOT NULL
);

-- +goose Down
DROP TABLE chat_limits;
DROP TABLE replaced_names;
DROP TABLE bans;
