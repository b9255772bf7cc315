-- +goose NO TRANSACTION
-- +goose Up
-- Each seat's rating after a round. Nodes of earlier releases ignore it.
SET @change = IF(NOT EXISTS (SELECT 1 FROM information_schema.columns WHERE table_schema = DATABASE() AND table_name = 'scores' AND column_name = 'rating_after'),
    'ALTER TABLE scores ADD COLUMN rating_after BIGINT', 'DO 0');
PREPARE change_scores FROM @change;
EXECUTE change_scores;

-- +goose Down
SET @change = IF(EXISTS (SELECT 1 FROM information_schema.columns WHERE table_schema = DATABASE() AND table_name = 'scores' AND column_name = 'rating_after'),
    'ALTER TABLE scores DROP COLUMN rating_after', 'DO 0');
PREPARE change_scores FROM @change;
EXECUTE change_scores;
