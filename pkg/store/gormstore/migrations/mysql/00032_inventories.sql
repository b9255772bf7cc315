-- +goose NO TRANSACTION
-- +goose Up
-- Each player's inventory in a game. Nodes of earlier releases ignore it.
CREATE TABLE IF NOT EXISTS inventories (
    player     BIGINT      NOT NULL,
    game       VARCHAR(64) CHARACTER SET utf8mb4 COLLATE utf8mb4_bin NOT NULL,
    data       BLOB        NOT NULL,
    revision   BIGINT      NOT NULL,
    requests   TEXT        NOT NULL,
    changed_ms BIGINT      NOT NULL,
    PRIMARY KEY (player, game)
) ENGINE = InnoDB ROW_FORMAT = DYNAMIC DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_general_ci;

-- +goose Down
DROP TABLE IF EXISTS inventories;
