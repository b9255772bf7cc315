-- +goose NO TRANSACTION
-- +goose Up
-- What players say about each other.
CREATE TABLE IF NOT EXISTS reports (
    cluster  VARCHAR(64) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
    table_id BIGINT       NOT NULL,
    about    BIGINT       NOT NULL,
    player   BIGINT       NOT NULL,
    hand     INT UNSIGNED NOT NULL,
    text     VARCHAR(500) NOT NULL,
    at_ms    BIGINT       NOT NULL,
    PRIMARY KEY (cluster, table_id, about, player),
    KEY reports_about (about, at_ms)
) ENGINE = InnoDB ROW_FORMAT = DYNAMIC DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_general_ci;

-- +goose Down
DROP TABLE IF EXISTS reports;
