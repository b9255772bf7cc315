-- +goose NO TRANSACTION
-- +goose Up
-- The restores that led to this database, as JSON, and how far the outbox has forgotten its events. Nodes of earlier releases ignore both.
SET @change = IF(NOT EXISTS (SELECT 1 FROM information_schema.columns WHERE table_schema = DATABASE() AND table_name = 'births' AND column_name = 'restores'),
    'ALTER TABLE births ADD COLUMN restores MEDIUMTEXT CHARACTER SET ascii COLLATE ascii_bin, ADD COLUMN expired_ms BIGINT NOT NULL DEFAULT 0', 'DO 0');
PREPARE change_restores FROM @change;
EXECUTE change_restores;

-- +goose Down
SET @change = IF(EXISTS (SELECT 1 FROM information_schema.columns WHERE table_schema = DATABASE() AND table_name = 'births' AND column_name = 'restores'),
    'ALTER TABLE births DROP COLUMN expired_ms, DROP COLUMN restores', 'DO 0');
PREPARE change_restores FROM @change;
EXECUTE change_restores;
