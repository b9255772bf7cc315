-- +goose Up
-- Archives leave the database: many in one object of another store. data is empty then, and pack is not 0.
CREATE TABLE packs (
    id      INTEGER PRIMARY KEY AUTOINCREMENT,
    object  BLOB    NOT NULL UNIQUE,
    size    INTEGER NOT NULL,
    place   TEXT    NOT NULL,
    made_ms INTEGER NOT NULL
);
ALTER TABLE archives ADD COLUMN pack INTEGER NOT NULL DEFAULT 0;
ALTER TABLE archives ADD COLUMN start INTEGER NOT NULL DEFAULT 0;
ALTER TABLE archives ADD COLUMN length INTEGER NOT NULL DEFAULT 0;
CREATE INDEX archives_by_pack ON archives (pack);

-- +goose Down
DROP INDEX archives_by_pack;
ALTER TABLE archives DROP COLUMN length;
ALTER TABLE archives DROP COLUMN start;
ALTER TABLE archives DROP COLUMN pack;
DROP TABLE packs;
