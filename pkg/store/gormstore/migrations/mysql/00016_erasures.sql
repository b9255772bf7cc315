-- +goose NO TRANSACTION
-- +goose Up
-- A deleted account whose name may still stand in scores and chat_lines, up to these keys. name takes its place.
CREATE TABLE IF NOT EXISTS erasures (
    player        BIGINT       NOT NULL PRIMARY KEY,
    name          VARCHAR(255) NOT NULL,
    settlement_id BIGINT       NOT NULL,
    say_key       BIGINT       NOT NULL
) ENGINE = InnoDB ROW_FORMAT = DYNAMIC DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_general_ci;

-- Retention deletes talks long after their last line.
SET @change = IF(NOT EXISTS (SELECT 1 FROM information_schema.statistics WHERE table_schema = DATABASE() AND table_name = 'chat_talks' AND index_name = 'chat_talks_age'),
    'ALTER TABLE chat_talks ADD KEY chat_talks_age (at_ms)', 'DO 0');
PREPARE change_index FROM @change;
EXECUTE change_index;

-- +goose Down
SET @change = IF(EXISTS (SELECT 1 FROM information_schema.statistics WHERE table_schema = DATABASE() AND table_name = 'chat_talks' AND index_name = 'chat_talks_age'),
    'ALTER TABLE chat_talks DROP KEY chat_talks_age', 'DO 0');
PREPARE change_index FROM @change;
EXECUTE change_index;
DROP TABLE IF EXISTS erasures;
