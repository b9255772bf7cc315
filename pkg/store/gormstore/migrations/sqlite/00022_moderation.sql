-- +goose Up
-- A moderator's resolution of a report, and an index to find guests by name. Nodes of earlier releases ignore both.
ALTER TABLE reports ADD COLUMN resolved BOOLEAN NOT NULL DEFAULT FALSE;
ALTER TABLE reports ADD COLUMN resolved_ms INTEGER NOT NULL DEFAULT 0;
ALTER TABLE reports ADD COLUMN resolution TEXT NOT NULL DEFAULT '';
CREATE INDEX reports_inbox ON reports (resolved, at_ms);
ALTER TABLE chat_reports ADD COLUMN resolved BOOLEAN NOT NULL DEFAULT FALSE;
ALTER TABLE chat_reports ADD COLUMN resolved_ms INTEGER NOT NULL DEFAULT 0;
ALTER TABLE chat_reports ADD COLUMN resolution TEXT NOT NULL DEFAULT '';
CREATE INDEX chat_reports_inbox ON chat_reports (resolved, at_ms);
CREATE INDEX players_by_name ON players (name COLLATE NOCASE);

-- +goose Down
DROP INDEX players_by_name;
DROP INDEX reports_inbox;
ALTER TABLE reports DROP COLUMN resolved;
ALTER TABLE reports DROP COLUMN resolved_ms;
ALTER TABLE reports DROP COLUMN resolution;
DROP INDEX chat_reports_inbox;
ALTER TABLE chat_reports DROP COLUMN resolved;
ALTER TABLE chat_reports DROP COLUMN resolved_ms;
ALTER TABLE chat_reports DROP COLUMN resolution;
