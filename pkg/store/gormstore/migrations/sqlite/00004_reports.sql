-- +goose Up
-- What players say about each other.
CREATE TABLE reports (
    cluster  TEXT    NOT NULL,
    table_id INTEGER NOT NULL,
    about    INTEGER NOT NULL,
    player   INTEGER NOT NULL,
    hand     INTEGER NOT NULL,
    text     TEXT    NOT NULL,
    at_ms    INTEGER NOT NULL,
    PRIMARY KEY (cluster, table_id, about, player)
) WITHOUT ROWID;
CREATE INDEX reports_about ON reports (about, at_ms);

-- +goose Down
DROP TABLE reports;
