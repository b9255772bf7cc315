-- +goose Up
-- The stays and challenges that have begun and not ended, starting with those in the outbox. Nodes of earlier releases ignore them.
CREATE TABLE unpaired_events (
    event_id TEXT    NOT NULL PRIMARY KEY,
    table_id INTEGER NOT NULL,
    data     TEXT    NOT NULL
);

INSERT INTO unpaired_events (event_id, table_id, data)
SELECT REPLACE(REPLACE(event_id, '_arr', '_dep'), '-created_', '-ended_'), table_id, data FROM webhooks w
WHERE type IN ('player.arrived', 'challenge.created')
    AND NOT EXISTS (SELECT 1 FROM webhooks WHERE event_id = REPLACE(REPLACE(w.event_id, '_arr', '_dep'), '-created_', '-ended_'));

-- +goose Down
DROP TABLE unpaired_events;
