-- +goose NO TRANSACTION
-- +goose Up
-- By whose token anybody watches a hand. Retention leaves a hand alone that has one. They go with their player.
CREATE TABLE IF NOT EXISTS links (
    token         VARCHAR(64) CHARACTER SET ascii COLLATE ascii_bin NOT NULL PRIMARY KEY,
    settlement_id BIGINT NOT NULL,
    player        BIGINT NOT NULL,
    at_ms         BIGINT NOT NULL,
    UNIQUE KEY links_made (player, settlement_id),
    KEY links_hand (settlement_id)
) ENGINE = InnoDB ROW_FORMAT = DYNAMIC DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_general_ci;

-- Who is not named where others share a hand.
CREATE TABLE IF NOT EXISTS nameless (
    player BIGINT NOT NULL PRIMARY KEY
) ENGINE = InnoDB ROW_FORMAT = DYNAMIC DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_general_ci;

-- +goose Down
DROP TABLE IF EXISTS nameless;
DROP TABLE IF EXISTS links;
