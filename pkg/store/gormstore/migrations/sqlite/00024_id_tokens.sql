-- +goose Up
-- The time before which ID tokens are revoked, and an index to list the issuers. Nodes of earlier releases ignore both.
ALTER TABLE accounts ADD COLUMN revoked_ms INTEGER NOT NULL DEFAULT 0;
CREATE INDEX external_logins_by_issuer ON external_logins (issuer);

-- +goose Down
DROP INDEX external_logins_by_issuer;
ALTER TABLE accounts DROP COLUMN revoked_ms;
