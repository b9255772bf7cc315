-- +goose Up
-- The nonce by which an audit log entry is stored once, and the index of a player's sanctions. Nodes of earlier releases ignore them.
ALTER TABLE deeds ADD COLUMN nonce INTEGER;
CREATE UNIQUE INDEX deeds_by_nonce ON deeds (nonce);
CREATE INDEX deeds_by_action ON deeds (what);
-- Nodes of earlier releases change an inventory's revision without this column, so whatever they write counts as credited.
ALTER TABLE inventories ADD COLUMN uncredited INTEGER NOT NULL DEFAULT 0;
-- What a restored cluster gets back of the coordinator's state.
CREATE TABLE carryover (
    kind INTEGER NOT NULL,
    id   INTEGER NOT NULL,
    data BLOB    NOT NULL,
    PRIMARY KEY (kind, id)
);

-- +goose Down
DROP TABLE carryover;
ALTER TABLE inventories DROP COLUMN uncredited;
DROP INDEX deeds_by_action;
DROP INDEX deeds_by_nonce;
ALTER TABLE deeds DROP COLUMN nonce;
