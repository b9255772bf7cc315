-- +goose Up
-- Accounts of programs belong to a person's.
ALTER TABLE accounts ADD COLUMN owner BIGINT NOT NULL DEFAULT 0;
CREATE INDEX accounts_by_owner ON accounts (owner);

-- +goose Down
DROP INDEX accounts_by_owner;
ALTER TABLE accounts DROP COLUMN owner;
