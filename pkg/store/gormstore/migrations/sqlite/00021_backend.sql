-- +goose Up
-- The accounts of an OIDC provider's subjects. The key is a hash of issuer and subject.
CREATE TABLE external_logins (
    login_key BLOB    NOT NULL PRIMARY KEY,
    player    INTEGER NOT NULL,
    issuer    TEXT    NOT NULL,
    subject   TEXT    NOT NULL
);
CREATE UNIQUE INDEX external_logins_by_player ON external_logins (player, issuer);

-- The webhook outbox. A row is written in the transaction that settles a hand or voids a table.
CREATE TABLE webhooks (
    id         INTEGER PRIMARY KEY AUTOINCREMENT,
    event_id   TEXT    NOT NULL,
    type       TEXT    NOT NULL,
    table_id   INTEGER NOT NULL,
    data       TEXT    NOT NULL,
    created_ms INTEGER NOT NULL,
    state      INTEGER NOT NULL,
    due_ms     INTEGER NOT NULL,
    attempts   INTEGER NOT NULL,
    failure    TEXT    NOT NULL
);
CREATE UNIQUE INDEX webhooks_by_event ON webhooks (event_id);
CREATE INDEX webhooks_by_state ON webhooks (state, id);
CREATE INDEX webhooks_due ON webhooks (state, due_ms);

-- +goose Down
DROP TABLE webhooks;
DROP TABLE external_logins;
