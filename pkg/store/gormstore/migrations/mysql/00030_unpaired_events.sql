-- +goose NO TRANSACTION
-- +goose Up
-- The stays and challenges that have begun and not ended, starting with those in the outbox. Nodes of earlier releases ignore them.
CREATE TABLE IF NOT EXISTS unpaired_events (
    event_id VARCHAR(64) CHARACTER SET ascii COLLATE ascii_bin NOT NULL PRIMARY KEY,
    table_id BIGINT      NOT NULL,
    data     TEXT        NOT NULL
) ENGINE = InnoDB ROW_FORMAT = DYNAMIC DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_general_ci;

INSERT IGNORE INTO unpaired_events (event_id, table_id, data)
SELECT REPLACE(REPLACE(event_id, '_arr', '_dep'), '-created_', '-ended_'), table_id, data FROM webhooks w
WHERE type IN ('player.arrived', 'challenge.created')
    AND NOT EXISTS (SELECT 1 FROM webhooks WHERE event_id = REPLACE(REPLACE(w.event_id, '_arr', '_dep'), '-created_', '-ended_'));

-- +goose Down
DROP TABLE IF EXISTS unpaired_events;
