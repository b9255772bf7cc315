-- +goose NO TRANSACTION
-- +goose Up
-- The time before which ID tokens are revoked, and an index to list the issuers. Nodes of earlier releases ignore both.
SET @change = IF(NOT EXISTS (SELECT 1 FROM information_schema.columns WHERE table_schema = DATABASE() AND table_name = 'accounts' AND column_name = 'revoked_ms'),
    'ALTER TABLE accounts ADD COLUMN revoked_ms BIGINT NOT NULL DEFAULT 0', 'DO 0');
PREPARE change_id_tokens FROM @change;
EXECUTE change_id_tokens;
SET @change = IF(NOT EXISTS (SELECT 1 FROM information_schema.statistics WHERE table_schema = DATABASE() AND table_name = 'external_logins' AND index_name = 'external_logins_by_issuer'),
    'ALTER TABLE external_logins ADD KEY external_logins_by_issuer (issuer)', 'DO 0');
PREPARE change_id_tokens FROM @change;
EXECUTE change_id_tokens;

-- +goose Down
SET @change = IF(EXISTS (SELECT 1 FROM information_schema.statistics WHERE table_schema = DATABASE() AND table_name = 'external_logins' AND index_name = 'external_logins_by_issuer'),
    'ALTER TABLE external_logins DROP KEY external_logins_by_issuer', 'DO 0');
PREPARE change_id_tokens FROM @change;
EXECUTE change_id_tokens;
SET @change = IF(EXISTS (SELECT 1 FROM information_schema.columns WHERE table_schema = DATABASE() AND table_name = 'accounts' AND column_name = 'revoked_ms'),
    'ALTER TABLE accounts DROP COLUMN revoked_ms', 'DO 0');
PREPARE change_id_tokens FROM @change;
EXECUTE change_id_tokens;
