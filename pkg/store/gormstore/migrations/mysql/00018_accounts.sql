-- +goose NO TRANSACTION
-- +goose Up
-- What the capitals of an account's name look like, the recovery code that an operator has made, and from where its owner has last come in.
SET @change = IF(NOT EXISTS (SELECT 1 FROM information_schema.columns WHERE table_schema = DATABASE() AND table_name = 'accounts' AND column_name = 'look_key'),
    'ALTER TABLE accounts ADD COLUMN look_key VARCHAR(255) NOT NULL DEFAULT '''', ADD COLUMN reset_code TEXT, ADD COLUMN origins TEXT', 'DO 0');
PREPARE change_accounts FROM @change;
EXECUTE change_accounts;

-- +goose Down
SET @change = IF(EXISTS (SELECT 1 FROM information_schema.columns WHERE table_schema = DATABASE() AND table_name = 'accounts' AND column_name = 'look_key'),
    'ALTER TABLE accounts DROP COLUMN look_key, DROP COLUMN reset_code, DROP COLUMN origins', 'DO 0');
PREPARE change_accounts FROM @change;
EXECUTE change_accounts;
