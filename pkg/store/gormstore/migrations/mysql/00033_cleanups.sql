-- +goose NO TRANSACTION
-- +goose Up
-- The cursors of unfinished work on players' histories, the indexes that they follow, and one of the packs' places. Nodes of earlier releases ignore them.
CREATE TABLE IF NOT EXISTS cleanups (
    player BIGINT       NOT NULL,
    task   INT          NOT NULL,
    name   VARCHAR(255) NOT NULL,
    up_to  BIGINT       NOT NULL,
    PRIMARY KEY (player, task)
) ENGINE = InnoDB ROW_FORMAT = DYNAMIC DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_general_ci;
SET @change = IF(NOT EXISTS (SELECT 1 FROM information_schema.statistics WHERE table_schema = DATABASE() AND table_name = 'match_seats' AND index_name = 'match_seats_by_end'),
    'ALTER TABLE match_seats ADD KEY match_seats_by_end (player, ended_ms, match_id)', 'DO 0');
PREPARE change_index FROM @change;
EXECUTE change_index;
SET @change = IF(NOT EXISTS (SELECT 1 FROM information_schema.statistics WHERE table_schema = DATABASE() AND table_name = 'chat_reports' AND index_name = 'chat_reports_by_player'),
    'ALTER TABLE chat_reports ADD KEY chat_reports_by_player (player, at_ms)', 'DO 0');
PREPARE change_index FROM @change;
EXECUTE change_index;
SET @change = IF(NOT EXISTS (SELECT 1 FROM information_schema.statistics WHERE table_schema = DATABASE() AND table_name = 'packs' AND index_name = 'packs_by_place'),
    'ALTER TABLE packs ADD KEY packs_by_place (place)', 'DO 0');
PREPARE change_index FROM @change;
EXECUTE change_index;

-- +goose Down
SET @change = IF(EXISTS (SELECT 1 FROM information_schema.statistics WHERE table_schema = DATABASE() AND table_name = 'packs' AND index_name = 'packs_by_place'),
    'ALTER TABLE packs DROP KEY packs_by_place', 'DO 0');
PREPARE change_index FROM @change;
EXECUTE change_index;
SET @change = IF(EXISTS (SELECT 1 FROM information_schema.statistics WHERE table_schema = DATABASE() AND table_name = 'chat_reports' AND index_name = 'chat_reports_by_player'),
    'ALTER TABLE chat_reports DROP KEY chat_reports_by_player', 'DO 0');
PREPARE change_index FROM @change;
EXECUTE change_index;
SET @change = IF(EXISTS (SELECT 1 FROM information_schema.statistics WHERE table_schema = DATABASE() AND table_name = 'match_seats' AND index_name = 'match_seats_by_end'),
    'ALTER TABLE match_seats DROP KEY match_seats_by_end', 'DO 0');
PREPARE change_index FROM @change;
EXECUTE change_index;
DROP TABLE IF EXISTS cleanups;
