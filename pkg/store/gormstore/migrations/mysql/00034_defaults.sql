-- +goose NO TRANSACTION
-- +goose Up
-- The nonce by which an audit log entry is stored once, and the index of a player's sanctions. Nodes of earlier releases ignore them.
SET @change = IF(NOT EXISTS (SELECT 1 FROM information_schema.columns WHERE table_schema = DATABASE() AND table_name = 'deeds' AND column_name = 'nonce'),
    'ALTER TABLE deeds ADD COLUMN nonce BIGINT, ADD UNIQUE KEY deeds_by_nonce (nonce), ADD KEY deeds_by_action (what(64))', 'DO 0');
PREPARE change_table FROM @change;
EXECUTE change_table;
-- Nodes of earlier releases change an inventory's revision without this column, so whatever they write counts as credited.
SET @change = IF(NOT EXISTS (SELECT 1 FROM information_schema.columns WHERE table_schema = DATABASE() AND table_name = 'inventories' AND column_name = 'uncredited'),
    'ALTER TABLE inventories ADD COLUMN uncredited BIGINT NOT NULL DEFAULT 0', 'DO 0');
PREPARE change_table FROM @change;
EXECUTE change_table;
-- What a restored cluster gets back of the coordinator's state.
CREATE TABLE IF NOT EXISTS carryover (
    kind INT        NOT NULL,
    id   BIGINT     NOT NULL,
    data MEDIUMBLOB NOT NULL,
    PRIMARY KEY (kind, id)
) ENGINE = InnoDB ROW_FORMAT = DYNAMIC DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_general_ci;

-- +goose Down
DROP TABLE IF EXISTS carryover;
SET @change = IF(EXISTS (SELECT 1 FROM information_schema.columns WHERE table_schema = DATABASE() AND table_name = 'inventories' AND column_name = 'uncredited'),
    'ALTER TABLE inventories DROP COLUMN uncredited', 'DO 0');
PREPARE change_table FROM @change;
EXECUTE change_table;
SET @change = IF(EXISTS (SELECT 1 FROM information_schema.columns WHERE table_schema = DATABASE() AND table_name = 'deeds' AND column_name = 'nonce'),
    'ALTER TABLE deeds DROP KEY deeds_by_action, DROP KEY deeds_by_nonce, DROP COLUMN nonce', 'DO 0');
PREPARE change_table FROM @change;
EXECUTE change_table;
