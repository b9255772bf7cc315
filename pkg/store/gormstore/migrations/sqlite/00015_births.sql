-- +goose Up
-- With which log time the cluster has begun: above all of before, if the disks of its nodes were lost and others have begun it anew.
ALTER TABLE births ADD COLUMN log_ms INTEGER NOT NULL DEFAULT 0;

-- +goose Down
ALTER TABLE births DROP COLUMN log_ms;
