-- +goose NO TRANSACTION
-- +goose Up
-- With which log time the cluster has begun: above all of before, if the disks of its nodes were lost and others have begun it anew.
SET @change = IF(NOT EXISTS (SELECT 1 FROM information_schema.columns WHERE table_schema = DATABASE() AND table_name = 'births' AND column_name = 'log_ms'),
    'ALTER TABLE births ADD COLUMN log_ms BIGINT NOT NULL DEFAULT 0', 'DO 0');
PREPARE change_births FROM @change;
EXECUTE change_births;

-- +goose Down
SET @change = IF(EXISTS (SELECT 1 FROM information_schema.columns WHERE table_schema = DATABASE() AND table_name = 'births' AND column_name = 'log_ms'),
    'ALTER TABLE births DROP COLUMN log_ms', 'DO 0');
PREPARE change_births FROM @change;
EXECUTE change_births;
