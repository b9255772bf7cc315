-- +goose NO TRANSACTION
-- +goose Up
-- How well players play, by mode; '' = all of them.
CREATE TABLE IF NOT EXISTS skills (
    player     BIGINT          NOT NULL,
    mode       VARCHAR(64)     CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
    mu         DOUBLE          NOT NULL,
    sigma      DOUBLE          NOT NULL,
    rounds     BIGINT UNSIGNED NOT NULL,
    reached_ms BIGINT          NOT NULL,
    PRIMARY KEY (player, mode)
) ENGINE = InnoDB ROW_FORMAT = DYNAMIC DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_general_ci;

-- What hands have brought players, by mode, on a day since 1970 (UTC) and in all (day 0).
CREATE TABLE IF NOT EXISTS gains (
    player     BIGINT      NOT NULL,
    day        INT         NOT NULL,
    mode       VARCHAR(64) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
    score      BIGINT      NOT NULL,
    reached_ms BIGINT      NOT NULL,
    PRIMARY KEY (player, day, mode)
) ENGINE = InnoDB ROW_FORMAT = DYNAMIC DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_general_ci;

-- Players whose standing the boards do not show yet.
CREATE TABLE IF NOT EXISTS changed_players (
    player     BIGINT NOT NULL PRIMARY KEY,
    settlement BIGINT NOT NULL
) ENGINE = InnoDB ROW_FORMAT = DYNAMIC DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_general_ci;

-- The rating was 1500 for everybody. Builds that still write it share the database while a cluster is upgraded.
ALTER TABLE players ALTER COLUMN rating SET DEFAULT 1500;

-- +goose Down
DROP TABLE IF EXISTS changed_players;
DROP TABLE IF EXISTS gains;
DROP TABLE IF EXISTS skills;
ALTER TABLE players ALTER COLUMN rating DROP DEFAULT;
