-- +goose NO TRANSACTION
-- +goose Up
-- The deal that everybody plays on a day, which counts from 1970. The wall follows from secret.
CREATE TABLE IF NOT EXISTS dailies (
    day     INT            NOT NULL PRIMARY KEY,
    secret  VARBINARY(32)  NOT NULL,
    game    VARCHAR(64)    NOT NULL,
    version INT UNSIGNED   NOT NULL,
    rules   BLOB           NOT NULL
) ENGINE = InnoDB ROW_FORMAT = DYNAMIC DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_general_ci;

-- How a player plays it. state holds all that is hidden from him.
CREATE TABLE IF NOT EXISTS attempts (
    id      BIGINT     NOT NULL AUTO_INCREMENT PRIMARY KEY,
    player  BIGINT     NOT NULL,
    day     INT        NOT NULL,
    at_ms   BIGINT     NOT NULL,
    answers INT        NOT NULL,
    state   MEDIUMBLOB NOT NULL,
    done    BOOLEAN    NOT NULL,
    points  BIGINT     NOT NULL,
    streak  INT        NOT NULL,
    UNIQUE KEY attempts_player (player, day)
) ENGINE = InnoDB ROW_FORMAT = DYNAMIC DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_general_ci;

-- How many have a result.
CREATE TABLE IF NOT EXISTS daily_scores (
    day     INT    NOT NULL,
    points  BIGINT NOT NULL,
    players BIGINT NOT NULL,
    PRIMARY KEY (day, points)
) ENGINE = InnoDB ROW_FORMAT = DYNAMIC DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_general_ci;

-- +goose Down
DROP TABLE IF EXISTS daily_scores;
DROP TABLE IF EXISTS attempts;
DROP TABLE IF EXISTS dailies;
