-- +goose Up
-- What the capitals of an account's name look like, the recovery code that an operator has made, and from where its owner has last come in.
ALTER TABLE accounts ADD COLUMN look_key TEXT NOT NULL DEFAULT '';
ALTER TABLE accounts ADD COLUMN reset_code TEXT;
ALTER TABLE accounts ADD COLUMN origins TEXT;

-- +goose Down
ALTER TABLE accounts DROP COLUMN origins;
ALTER TABLE accounts DROP COLUMN reset_code;
ALTER TABLE accounts DROP COLUMN look_key;
