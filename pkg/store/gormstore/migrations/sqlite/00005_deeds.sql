-- +goose Up
-- What operators have asked for.
CREATE TABLE deeds (
    id      INTEGER PRIMARY KEY AUTOINCREMENT,
    cluster TEXT    NOT NULL,
    at_ms   INTEGER NOT NULL,
    who     TEXT    NOT NULL,
    origin  TEXT    NOT NULL,
    what    TEXT    NOT NULL,
    outcome TEXT    NOT NULL,
    detail  TEXT    NOT NULL
);
CREATE INDEX deeds_cluster ON deeds (cluster, id);

-- +goose Down
DROP TABLE deeds;
