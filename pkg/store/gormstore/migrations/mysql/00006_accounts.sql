-- +goose NO TRANSACTION
-- +goose Up
-- Players who come back with a name and a password. Logins and codes are short lists, bounded by node/account.
CREATE TABLE IF NOT EXISTS accounts (
    player     BIGINT       NOT NULL PRIMARY KEY,
    name       VARCHAR(255) NOT NULL,
    name_key   VARCHAR(255) CHARACTER SET utf8mb4 COLLATE utf8mb4_bin NOT NULL,
    password   VARCHAR(255) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
    created_ms BIGINT       NOT NULL,
    renamed_ms BIGINT       NOT NULL,
    banned     BOOLEAN      NOT NULL,
    logins     TEXT,
    codes      TEXT
) ENGINE = InnoDB ROW_FORMAT = DYNAMIC DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_general_ci;

-- Who may use a name: its account for good, or one that has given it up until a moment.
CREATE TABLE IF NOT EXISTS names (
    name_key VARCHAR(255) CHARACTER SET utf8mb4 COLLATE utf8mb4_bin NOT NULL PRIMARY KEY,
    player   BIGINT       NOT NULL,
    until_ms BIGINT       NOT NULL,
    KEY names_by_player (player)
) ENGINE = InnoDB ROW_FORMAT = DYNAMIC DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_general_ci;

-- +goose Down
DROP TABLE IF EXISTS names;
DROP TABLE IF EXISTS accounts;
