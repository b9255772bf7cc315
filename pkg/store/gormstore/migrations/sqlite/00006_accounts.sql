-- +goose Up
-- Players who come back with a name and a password. Logins and codes are short lists, bounded by node/account.
CREATE TABLE accounts (
    player     INTEGER PRIMARY KEY,
    name       TEXT    NOT NULL,
    name_key   TEXT    NOT NULL,
    password   TEXT    NOT NULL,
    created_ms INTEGER NOT NULL,
    renamed_ms INTEGER NOT NULL,
    banned     BOOLEAN NOT NULL,
    logins     TEXT,
    codes      TEXT
);

-- Who may use a name: its account for good, or one that has given it up until a moment.
CREATE TABLE names (
    name_key TEXT    PRIMARY KEY,
    player   INTEGER NOT NULL,
    until_ms INTEGER NOT NULL
);
CREATE INDEX names_by_player ON names (player);

-- +goose Down
DROP TABLE names;
DROP TABLE accounts;
