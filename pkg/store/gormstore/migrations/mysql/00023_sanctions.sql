-- +goose NO TRANSACTION
-- +goose Up
-- Bans with their ends, names that moderators have replaced, and the limit on public chat. Nodes of earlier releases ignore them.
CREATE TABLE IF NOT EXISTS bans (
    player   BIGINT       NOT NULL PRIMARY KEY,
    name     VARCHAR(255) NOT NULL,
    guest    BOOLEAN      NOT NULL,
    until_ms BIGINT       NOT NULL,
    KEY bans_by_end (until_ms),
    KEY bans_by_name (name)
) ENGINE = InnoDB ROW_FORMAT = DYNAMIC DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_general_ci;

CREATE TABLE IF NOT EXISTS replaced_names (
    player    BIGINT       NOT NULL PRIMARY KEY,
    name      VARCHAR(255) NOT NULL,
    withdrawn VARCHAR(255) NOT NULL
) ENGINE = InnoDB ROW_FORMAT = DYNAMIC DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_general_ci;

CREATE TABLE IF NOT EXISTS chat_limits (
    one   INT    NOT NULL PRIMARY KEY,
    hands BIGINT NOT NULL
) ENGINE = InnoDB ROW_FORMAT = DYNAMIC DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_general_ci;

-- +goose Down
DROP TABLE IF EXISTS chat_limits;
DROP TABLE IF EXISTS replaced_names;
DROP TABLE IF EXISTS bans;
