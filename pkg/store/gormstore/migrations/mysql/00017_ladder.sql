-- +goose NO TRANSACTION
-- +goose Up
-- How a player's bot stands on the ladder. seed and hand hold all that is hidden from it.
CREATE TABLE IF NOT EXISTS rungs (
    player BIGINT        NOT NULL PRIMARY KEY,
    turn   BIGINT        NOT NULL,
    seed   VARBINARY(32) NOT NULL,
    hand   MEDIUMBLOB    NOT NULL,
    leads  TEXT          NOT NULL,
    deals  BIGINT        NOT NULL,
    mean   BIGINT        NOT NULL,
    sure   BIGINT        NOT NULL,
    ranked BOOLEAN       NOT NULL,
    KEY rungs_order (ranked, sure, player)
) ENGINE = InnoDB ROW_FORMAT = DYNAMIC DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_general_ci;

-- +goose Down
DROP TABLE IF EXISTS rungs;
