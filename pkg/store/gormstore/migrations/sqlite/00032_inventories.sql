-- +goose Up
-- Each player's inventory in a game. Nodes of earlier releases ignore it.
CREATE TABLE inventories (
    player     INTEGER NOT NULL,
    game       TEXT    NOT NULL,
    data       BLOB    NOT NULL,
    revision   INTEGER NOT NULL,
    requests   TEXT    NOT NULL,
    changed_ms INTEGER NOT NULL,
    PRIMARY KEY (player, game)
);

-- +goose Down
DROP TABLE inventories;
