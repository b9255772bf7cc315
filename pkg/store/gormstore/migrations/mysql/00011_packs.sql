-- +goose NO TRANSACTION
-- +goose Up
-- Archives leave the database: many in one object of another store. data is empty then, and pack is not 0.
CREATE TABLE IF NOT EXISTS packs (
    id      BIGINT       NOT NULL AUTO_INCREMENT PRIMARY KEY,
    object  BINARY(32)   NOT NULL,
    size    BIGINT       NOT NULL,
    place   VARCHAR(255) NOT NULL,
    made_ms BIGINT       NOT NULL,
    UNIQUE KEY packs_by_object (object)
) ENGINE = InnoDB ROW_FORMAT = DYNAMIC DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_general_ci;

-- One statement, and only if it was not made: a migration that was cut short is made again.
SET @change = IF(NOT EXISTS (SELECT 1 FROM information_schema.columns WHERE table_schema = DATABASE() AND table_name = 'archives' AND column_name = 'pack'),
    'ALTER TABLE archives ADD COLUMN pack BIGINT NOT NULL DEFAULT 0, ADD COLUMN start INT UNSIGNED NOT NULL DEFAULT 0, ADD COLUMN length INT UNSIGNED NOT NULL DEFAULT 0, ADD KEY archives_by_pack (pack)', 'DO 0');
PREPARE change_archives FROM @change;
EXECUTE change_archives;

-- +goose Down
SET @change = IF(EXISTS (SELECT 1 FROM information_schema.columns WHERE table_schema = DATABASE() AND table_name = 'archives' AND column_name = 'pack'),
    'ALTER TABLE archives DROP KEY archives_by_pack, DROP COLUMN pack, DROP COLUMN start, DROP COLUMN length', 'DO 0');
PREPARE change_archives FROM @change;
EXECUTE change_archives;
DROP TABLE IF EXISTS packs;
