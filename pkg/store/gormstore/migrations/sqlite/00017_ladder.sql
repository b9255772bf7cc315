-- +goose Up
-- How a player's bot stands on the ladder. seed and hand hold all that is hidden from it.
CREATE TABLE rungs (
    player INTEGER NOT NULL PRIMARY KEY,
    turn   INTEGER NOT NULL,
    seed   BLOB    NOT NULL,
    hand   BLOB    NOT NULL,
    leads  TEXT    NOT NULL,
    deals  INTEGER NOT NULL,
    mean   INTEGER NOT NULL,
    sure   INTEGER NOT NULL,
    ranked INTEGER NOT NULL
);
CREATE INDEX rungs_order ON rungs (ranked, sure, player);

-- +goose Down
DROP TABLE rungs;
