-- +goose NO TRANSACTION
-- +goose Up
-- What the coordinator may forget: revoked logins, and the names and visits of guests. Nodes of earlier releases ignore them.
CREATE TABLE IF NOT EXISTS revocations (
    player   BIGINT  NOT NULL,
    family   BIGINT  NOT NULL,
    earlier  BOOLEAN NOT NULL,
    until_ms BIGINT  NOT NULL,
    PRIMARY KEY (player, family, earlier),
    KEY revocations_by_end (until_ms)
) ENGINE = InnoDB ROW_FORMAT = DYNAMIC DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_general_ci;

CREATE TABLE IF NOT EXISTS guests (
    player  BIGINT       NOT NULL PRIMARY KEY,
    name    VARCHAR(255) NOT NULL,
    seen_ms BIGINT       NOT NULL,
    KEY guests_by_visit (seen_ms),
    KEY guests_by_name (name)
) ENGINE = InnoDB ROW_FORMAT = DYNAMIC DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_general_ci;

CREATE TABLE IF NOT EXISTS marks (
    name    VARBINARY(64) NOT NULL PRIMARY KEY,
    reached BIGINT        NOT NULL
) ENGINE = InnoDB ROW_FORMAT = DYNAMIC DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_general_ci;

-- +goose Down
DROP TABLE IF EXISTS marks;
DROP TABLE IF EXISTS guests;
DROP TABLE IF EXISTS revocations;
