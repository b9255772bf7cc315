-- +goose NO TRANSACTION
-- +goose Up
-- The chat and the early departures of correspondence matches, and each seat's place and rating change. Nodes of earlier releases ignore them.
CREATE TABLE IF NOT EXISTS match_members (
    match_id  BIGINT       NOT NULL,
    player    BIGINT       NOT NULL,
    seat      INT UNSIGNED NOT NULL,
    last_read BIGINT       NOT NULL,
    departure INT          NOT NULL,
    PRIMARY KEY (match_id, player),
    KEY match_members_by_player (player, departure)
) ENGINE = InnoDB ROW_FORMAT = DYNAMIC DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_general_ci;

SET @change = IF(NOT EXISTS (SELECT 1 FROM information_schema.columns WHERE table_schema = DATABASE() AND table_name = 'chat_lines' AND column_name = 'withheld'),
    'ALTER TABLE chat_lines ADD COLUMN withheld INT UNSIGNED NOT NULL DEFAULT 0', 'DO 0');
PREPARE change_chat_lines FROM @change;
EXECUTE change_chat_lines;

SET @change = IF(NOT EXISTS (SELECT 1 FROM information_schema.columns WHERE table_schema = DATABASE() AND table_name = 'scores' AND column_name = 'place'),
    'ALTER TABLE scores ADD COLUMN place INT UNSIGNED NOT NULL DEFAULT 0, ADD COLUMN rating_change BIGINT', 'DO 0');
PREPARE change_scores FROM @change;
EXECUTE change_scores;

SET @change = IF(NOT EXISTS (SELECT 1 FROM information_schema.columns WHERE table_schema = DATABASE() AND table_name = 'match_seats' AND column_name = 'departure'),
    'ALTER TABLE match_seats ADD COLUMN departure INT NOT NULL DEFAULT 0, ADD COLUMN rating_change BIGINT', 'DO 0');
PREPARE change_match_seats FROM @change;
EXECUTE change_match_seats;

-- +goose Down
SET @change = IF(EXISTS (SELECT 1 FROM information_schema.columns WHERE table_schema = DATABASE() AND table_name = 'match_seats' AND column_name = 'departure'),
    'ALTER TABLE match_seats DROP COLUMN rating_change, DROP COLUMN departure', 'DO 0');
PREPARE change_match_seats FROM @change;
EXECUTE change_match_seats;

SET @change = IF(EXISTS (SELECT 1 FROM information_schema.columns WHERE table_schema = DATABASE() AND table_name = 'scores' AND column_name = 'place'),
    'ALTER TABLE scores DROP COLUMN rating_change, DROP COLUMN place', 'DO 0');
PREPARE change_scores FROM @change;
EXECUTE change_scores;

SET @change = IF(EXISTS (SELECT 1 FROM information_schema.columns WHERE table_schema = DATABASE() AND table_name = 'chat_lines' AND column_name = 'withheld'),
    'ALTER TABLE chat_lines DROP COLUMN withheld', 'DO 0');
PREPARE change_chat_lines FROM @change;
EXECUTE change_chat_lines;

DROP TABLE IF EXISTS match_members;
