-- +goose NO TRANSACTION
-- +goose Up
-- What players were given because they had too few points left to play.
CREATE TABLE IF NOT EXISTS refills (
    player  BIGINT          NOT NULL PRIMARY KEY,
    points  BIGINT          NOT NULL,
    times   BIGINT UNSIGNED NOT NULL,
    last_ms BIGINT          NOT NULL
) ENGINE = InnoDB ROW_FORMAT = DYNAMIC DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_general_ci;

-- +goose Down
DROP TABLE IF EXISTS refills;
