-- +goose NO TRANSACTION
-- +goose Up
-- What other projects keep in the object store. The bytes are there, under names of their own; here is what they are called.
CREATE TABLE IF NOT EXISTS buckets (
    id      BIGINT       NOT NULL AUTO_INCREMENT PRIMARY KEY,
    name    VARCHAR(63)  CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
    owner   VARCHAR(64)  NOT NULL,
    quota   BIGINT       NOT NULL,
    keep_ms BIGINT       NOT NULL,
    used    BIGINT       NOT NULL,
    made_ms BIGINT       NOT NULL,
    UNIQUE KEY buckets_by_name (name)
) ENGINE = InnoDB ROW_FORMAT = DYNAMIC DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_general_ci;

CREATE TABLE IF NOT EXISTS bucket_keys (
    access     VARCHAR(32) CHARACTER SET ascii COLLATE ascii_bin NOT NULL PRIMARY KEY,
    secret     VARCHAR(64) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
    owner      VARCHAR(64) NOT NULL,
    reads_only TINYINT(1)  NOT NULL,
    made_ms    BIGINT      NOT NULL
) ENGINE = InnoDB ROW_FORMAT = DYNAMIC DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_general_ci;

-- upload is 0 for what has its name. ends_ms is 0 for what stays.
CREATE TABLE IF NOT EXISTS objects (
    id      BIGINT          NOT NULL AUTO_INCREMENT PRIMARY KEY,
    bucket  BIGINT          NOT NULL,
    upload  BIGINT          NOT NULL,
    name    VARBINARY(1024) NOT NULL,
    gone    TINYINT(1)      NOT NULL,
    parts   TINYINT(1)      NOT NULL,
    size    BIGINT          NOT NULL,
    tag     VARCHAR(64)     CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
    headers VARBINARY(8192) NOT NULL,
    at_ms   BIGINT          NOT NULL,
    ends_ms BIGINT          NOT NULL,
    UNIQUE KEY objects_by_name (bucket, upload, name),
    KEY objects_by_end (ends_ms)
) ENGINE = InnoDB ROW_FORMAT = DYNAMIC DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_general_ci;

-- sum is empty until the part is whole.
CREATE TABLE IF NOT EXISTS object_parts (
    id     BIGINT        NOT NULL AUTO_INCREMENT PRIMARY KEY,
    object BIGINT        NOT NULL,
    number INT           NOT NULL,
    size   BIGINT        NOT NULL,
    sum    VARBINARY(16) NOT NULL,
    at_ms  BIGINT        NOT NULL,
    KEY object_parts_by_object (object, number)
) ENGINE = InnoDB ROW_FORMAT = DYNAMIC DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_general_ci;

CREATE TABLE IF NOT EXISTS object_pieces (
    object BINARY(32) NOT NULL PRIMARY KEY,
    part   BIGINT     NOT NULL,
    number INT        NOT NULL,
    size   BIGINT     NOT NULL,
    KEY object_pieces_by_part (part, number)
) ENGINE = InnoDB ROW_FORMAT = DYNAMIC DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_general_ci;

-- +goose Down
DROP TABLE IF EXISTS object_pieces;
DROP TABLE IF EXISTS object_parts;
DROP TABLE IF EXISTS objects;
DROP TABLE IF EXISTS bucket_keys;
DROP TABLE IF EXISTS buckets;
