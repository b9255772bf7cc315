-- +goose Up
-- The restores that led to this database, as JSON, and how far the outbox has forgotten its events. Nodes of earlier releases ignore both.
ALTER TABLE births ADD COLUMN restores TEXT;
ALTER TABLE births ADD COLUMN expired_ms INTEGER NOT NULL DEFAULT 0;

-- +goose Down
ALTER TABLE births DROP COLUMN expired_ms;
ALTER TABLE births DROP COLUMN restores;
