-- +goose NO TRANSACTION
-- +goose Up
-- Correspondence matches: checkpoints while they are open, then results. Nodes of earlier releases ignore them.
CREATE TABLE IF NOT EXISTS matches (
    match_id   BIGINT       NOT NULL,
    cluster    VARCHAR(64)  CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
    table_id   BIGINT       NOT NULL,
    changes    BIGINT       NOT NULL,
    parts      INT UNSIGNED NOT NULL,
    saved_ms   BIGINT       NOT NULL,
    ended_ms   BIGINT       NOT NULL,
    spec       MEDIUMBLOB,
    summary    MEDIUMBLOB,
    final_view MEDIUMBLOB,
    PRIMARY KEY (match_id, cluster),
    KEY matches_by_end (ended_ms, match_id)
) ENGINE = InnoDB ROW_FORMAT = DYNAMIC DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_general_ci;

CREATE TABLE IF NOT EXISTS checkpoint_parts (
    match_id BIGINT       NOT NULL,
    cluster  VARCHAR(64)  CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
    part     INT UNSIGNED NOT NULL,
    data     MEDIUMBLOB   NOT NULL,
    PRIMARY KEY (match_id, cluster, part)
) ENGINE = InnoDB ROW_FORMAT = DYNAMIC DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_general_ci;

CREATE TABLE IF NOT EXISTS match_seats (
    match_id BIGINT       NOT NULL,
    cluster  VARCHAR(64)  CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
    seat     INT UNSIGNED NOT NULL,
    player   BIGINT       NOT NULL,
    name     VARCHAR(255) NOT NULL,
    unseen   BOOLEAN      NOT NULL,
    ended_ms BIGINT       NOT NULL,
    PRIMARY KEY (match_id, cluster, seat),
    KEY match_seats_by_player (player, unseen, ended_ms)
) ENGINE = InnoDB ROW_FORMAT = DYNAMIC DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_general_ci;

-- +goose Down
DROP TABLE IF EXISTS match_seats;
DROP TABLE IF EXISTS checkpoint_parts;
DROP TABLE IF EXISTS matches;
