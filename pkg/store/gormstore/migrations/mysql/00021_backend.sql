-- +goose NO TRANSACTION
-- +goose Up
-- The accounts of an OIDC provider's subjects. The key is a hash of issuer and subject, so no collation can merge two of them.
CREATE TABLE IF NOT EXISTS external_logins (
    login_key BINARY(32)   NOT NULL PRIMARY KEY,
    player    BIGINT       NOT NULL,
    issuer    VARCHAR(255) CHARACTER SET utf8mb4 COLLATE utf8mb4_bin NOT NULL,
    subject   VARCHAR(255) CHARACTER SET utf8mb4 COLLATE utf8mb4_bin NOT NULL,
    UNIQUE KEY external_logins_by_player (player, issuer)
) ENGINE = InnoDB ROW_FORMAT = DYNAMIC DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_general_ci;

-- The webhook outbox. A row is written in the transaction that settles a hand or voids a table.
CREATE TABLE IF NOT EXISTS webhooks (
    id         BIGINT       NOT NULL AUTO_INCREMENT PRIMARY KEY,
    event_id   VARCHAR(64)  CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
    type       VARCHAR(64)  NOT NULL,
    table_id   BIGINT       NOT NULL,
    data       TEXT         NOT NULL,
    created_ms BIGINT       NOT NULL,
    state      INT UNSIGNED NOT NULL,
    due_ms     BIGINT       NOT NULL,
    attempts   INT UNSIGNED NOT NULL,
    failure    VARCHAR(255) NOT NULL,
    UNIQUE KEY webhooks_by_event (event_id),
    KEY webhooks_by_state (state, id),
    KEY webhooks_due (state, due_ms)
) ENGINE = InnoDB ROW_FORMAT = DYNAMIC DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_general_ci;

-- +goose Down
DROP TABLE IF EXISTS webhooks;
DROP TABLE IF EXISTS external_logins;
