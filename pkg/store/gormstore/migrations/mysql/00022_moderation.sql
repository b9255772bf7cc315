-- +goose NO TRANSACTION
-- +goose Up
-- A moderator's resolution of a report, and an index to find guests by name. Nodes of earlier releases ignore both.
SET @change = IF(NOT EXISTS (SELECT 1 FROM information_schema.columns WHERE table_schema = DATABASE() AND table_name = 'reports' AND column_name = 'resolved'),
    'ALTER TABLE reports ADD COLUMN resolved BOOLEAN NOT NULL DEFAULT FALSE, ADD COLUMN resolved_ms BIGINT NOT NULL DEFAULT 0, ADD COLUMN resolution VARCHAR(500) NOT NULL DEFAULT '''', ADD KEY reports_inbox (resolved, at_ms)', 'DO 0');
PREPARE change_moderation FROM @change;
EXECUTE change_moderation;
SET @change = IF(NOT EXISTS (SELECT 1 FROM information_schema.columns WHERE table_schema = DATABASE() AND table_name = 'chat_reports' AND column_name = 'resolved'),
    'ALTER TABLE chat_reports ADD COLUMN resolved BOOLEAN NOT NULL DEFAULT FALSE, ADD COLUMN resolved_ms BIGINT NOT NULL DEFAULT 0, ADD COLUMN resolution VARCHAR(500) NOT NULL DEFAULT '''', ADD KEY chat_reports_inbox (resolved, at_ms)', 'DO 0');
PREPARE change_moderation FROM @change;
EXECUTE change_moderation;
SET @change = IF(NOT EXISTS (SELECT 1 FROM information_schema.statistics WHERE table_schema = DATABASE() AND table_name = 'players' AND index_name = 'players_by_name'),
    'ALTER TABLE players ADD KEY players_by_name (name)', 'DO 0');
PREPARE change_moderation FROM @change;
EXECUTE change_moderation;

-- +goose Down
SET @change = IF(EXISTS (SELECT 1 FROM information_schema.statistics WHERE table_schema = DATABASE() AND table_name = 'players' AND index_name = 'players_by_name'),
    'ALTER TABLE players DROP KEY players_by_name', 'DO 0');
PREPARE change_moderation FROM @change;
EXECUTE change_moderation;
SET @change = IF(EXISTS (SELECT 1 FROM information_schema.columns WHERE table_schema = DATABASE() AND table_name = 'reports' AND column_name = 'resolved'),
    'ALTER TABLE reports DROP KEY reports_inbox, DROP COLUMN resolved, DROP COLUMN resolved_ms, DROP COLUMN resolution', 'DO 0');
PREPARE change_moderation FROM @change;
EXECUTE change_moderation;
SET @change = IF(EXISTS (SELECT 1 FROM information_schema.columns WHERE table_schema = DATABASE() AND table_name = 'chat_reports' AND column_name = 'resolved'),
    'ALTER TABLE chat_reports DROP KEY chat_reports_inbox, DROP COLUMN resolved, DROP COLUMN resolved_ms, DROP COLUMN resolution', 'DO 0');
PREPARE change_moderation FROM @change;
EXECUTE change_moderation;
