-- +goose Up
-- What other projects keep in the object store. The bytes are there, under names of their own; here is what they are called.
CREATE TABLE buckets (
    id      INTEGER PRIMARY KEY AUTOINCREMENT,
    name    TEXT    NOT NULL UNIQUE,
    owner   TEXT    NOT NULL,
    quota   INTEGER NOT NULL,
    keep_ms INTEGER NOT NULL,
    used    INTEGER NOT NULL,
    made_ms INTEGER NOT NULL
);

CREATE TABLE bucket_keys (
    access     TEXT    NOT NULL PRIMARY KEY,
    secret     TEXT    NOT NULL,
    owner      TEXT    NOT NULL,
    reads_only INTEGER NOT NULL,
    made_ms    INTEGER NOT NULL
);

-- upload is 0 for what has its name. ends_ms is 0 for what stays.
CREATE TABLE objects (
    id      INTEGER PRIMARY KEY AUTOINCREMENT,
    bucket  INTEGER NOT NULL,
    upload  INTEGER NOT NULL,
    name    BLOB    NOT NULL,
    gone    INTEGER NOT NULL,
    parts   INTEGER NOT NULL,
    size    INTEGER NOT NULL,
    tag     TEXT    NOT NULL,
    headers BLOB    NOT NULL,
    at_ms   INTEGER NOT NULL,
    ends_ms INTEGER NOT NULL
);
CREATE UNIQUE INDEX objects_by_name ON objects (bucket, upload, name);
CREATE INDEX objects_by_end ON objects (ends_ms);

-- sum is empty until the part is whole.
CREATE TABLE object_parts (
    id     INTEGER PRIMARY KEY AUTOINCREMENT,
    object INTEGER NOT NULL,
    number INTEGER NOT NULL,
    size   INTEGER NOT NULL,
    sum    BLOB    NOT NULL,
    at_ms  INTEGER NOT NULL
);
CREATE INDEX object_parts_by_object ON object_parts (object, number);

CREATE TABLE object_pieces (
    object BLOB    NOT NULL PRIMARY KEY,
    part   INTEGER NOT NULL,
    number INTEGER NOT NULL,
    size   INTEGER NOT NULL
);
CREATE INDEX object_pieces_by_part ON object_pieces (part, number);

-- +goose Down
DROP TABLE object_pieces;
DROP TABLE object_parts;
DROP TABLE objects;
DROP TABLE bucket_keys;
DROP TABLE buckets;
