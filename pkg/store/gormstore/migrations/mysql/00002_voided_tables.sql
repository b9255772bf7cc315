-- +goose NO TRANSACTION
-- +goose Up
-- Tables whose round ended without a last hand.
CREATE TABLE IF NOT EXISTS voided_tables (
    cluster  VARCHAR(64) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
    table_id BIGINT      NOT NULL,
    PRIMARY KEY (cluster, table_id)
) ENGINE = InnoDB ROW_FORMAT = DYNAMIC DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_general_ci;

-- +goose Down
DROP TABLE IF EXISTS voided_tables;
