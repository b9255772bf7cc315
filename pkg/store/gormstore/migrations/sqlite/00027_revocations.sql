-- +goose Up
-- What the coordinator may forget: revoked logins, and the names and visits of guests. Nodes of earlier releases ignore them.
CREATE TABLE revocations (
    player   INTEGER NOT NULL,
    family   INTEGER NOT NULL,
    earlier  BOOLEAN NOT NULL,
    until_ms INTEGER NOT NULL,
    PRIMARY KEY (player, family, earlier)
);
CREATE INDEX revocations_by_end ON revocations (until_ms);

CREATE TABLE guests (
    player  INTEGER NOT NULL PRIMARY KEY,
    name    TEXT    NOT NULL,
    seen_ms INTEGER NOT NULL
);
CREATE INDEX guests_by_visit ON guests (seen_ms);
CREATE INDEX guests_by_name ON guests (name COLLATE NOCASE);

CREATE TABLE marks (
    name    TEXT    NOT NULL PRIMARY KEY,
    reached INTEGER NOT NULL
);

-- +goose Down
DROP TABLE marks;
DROP TABLE guests;
DROP TABLE revocations;
