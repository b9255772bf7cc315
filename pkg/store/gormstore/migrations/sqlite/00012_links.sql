-- +goose Up
-- By whose token anybody watches a hand. Retention leaves a hand alone that has one. They go with their player.
CREATE TABLE links (
    token         TEXT    NOT NULL PRIMARY KEY,
    settlement_id INTEGER NOT NULL,
    player        INTEGER NOT NULL,
    at_ms         INTEGER NOT NULL
);
CREATE UNIQUE INDEX links_made ON links (player, settlement_id);
CREATE INDEX links_hand ON links (settlement_id);

-- Who is not named where others share a hand.
CREATE TABLE nameless (
    player INTEGER NOT NULL PRIMARY KEY
);

-- +goose Down
DROP TABLE nameless;
DROP TABLE links;
