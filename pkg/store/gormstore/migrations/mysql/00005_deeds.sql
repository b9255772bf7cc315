-- +goose NO TRANSACTION
-- +goose Up
-- What operators have asked for.
CREATE TABLE IF NOT EXISTS deeds (
    id      BIGINT       NOT NULL AUTO_INCREMENT PRIMARY KEY,
    cluster VARCHAR(64) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
    at_ms   BIGINT       NOT NULL,
    who     VARCHAR(255) NOT NULL,
    origin  VARCHAR(255) NOT NULL,
    what    VARCHAR(500) NOT NULL,
    outcome VARCHAR(64)  NOT NULL,
    detail  VARCHAR(500) NOT NULL,
    KEY deeds_cluster (cluster, id)
) ENGINE = InnoDB ROW_FORMAT = DYNAMIC DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_general_ci;

-- +goose Down
DROP TABLE IF EXISTS deeds;
