-- +goose NO TRANSACTION
-- +goose Up
-- Accounts of programs belong to a person's. One statement, and only if it was not made: a migration that was cut short is made again.
SET @change = IF(NOT EXISTS (SELECT 1 FROM information_schema.columns WHERE table_schema = DATABASE() AND table_name = 'accounts' AND column_name = 'owner'),
    'ALTER TABLE accounts ADD COLUMN owner BIGINT NOT NULL DEFAULT 0, ADD KEY accounts_by_owner (owner)', 'DO 0');
PREPARE change_accounts FROM @change;
EXECUTE change_accounts;

-- +goose Down
SET @change = IF(EXISTS (SELECT 1 FROM information_schema.columns WHERE table_schema = DATABASE() AND table_name = 'accounts' AND column_name = 'owner'),
    'ALTER TABLE accounts DROP KEY accounts_by_owner, DROP COLUMN owner', 'DO 0');
PREPARE change_accounts FROM @change;
EXECUTE change_accounts;
