-- +goose NO TRANSACTION
-- +goose Up
-- The highest term of a process that has deleted what is old. One with a lower term may not.
CREATE TABLE IF NOT EXISTS retention (
    one  TINYINT NOT NULL PRIMARY KEY CHECK (one = 1),
    term BIGINT  NOT NULL
) ENGINE = InnoDB ROW_FORMAT = DYNAMIC DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_general_ci;

-- MySQL has no ADD KEY IF NOT EXISTS.
SET @change = IF(NOT EXISTS (SELECT 1 FROM information_schema.statistics WHERE table_schema = DATABASE() AND table_name = 'names' AND index_name = 'names_end'),
    'ALTER TABLE names ADD KEY names_end (until_ms)', 'DO 0');
PREPARE change_index FROM @change;
EXECUTE change_index;
SET @change = IF(NOT EXISTS (SELECT 1 FROM information_schema.statistics WHERE table_schema = DATABASE() AND table_name = 'reports' AND index_name = 'reports_age'),
    'ALTER TABLE reports ADD KEY reports_age (at_ms)', 'DO 0');
PREPARE change_index FROM @change;
EXECUTE change_index;

-- +goose Down
SET @change = IF(EXISTS (SELECT 1 FROM information_schema.statistics WHERE table_schema = DATABASE() AND table_name = 'reports' AND index_name = 'reports_age'),
    'ALTER TABLE reports DROP KEY reports_age', 'DO 0');
PREPARE change_index FROM @change;
EXECUTE change_index;
SET @change = IF(EXISTS (SELECT 1 FROM information_schema.statistics WHERE table_schema = DATABASE() AND table_name = 'names' AND index_name = 'names_end'),
    'ALTER TABLE names DROP KEY names_end', 'DO 0');
PREPARE change_index FROM @change;
EXECUTE change_index;
DROP TABLE IF EXISTS retention;
