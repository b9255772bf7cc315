-- +goose NO TRANSACTION
-- +goose Up
-- The final public view of a round, for its event. Nodes of earlier releases ignore it.
SET @change = IF(NOT EXISTS (SELECT 1 FROM information_schema.columns WHERE table_schema = DATABASE() AND table_name = 'webhooks' AND column_name = 'final_view'),
    'ALTER TABLE webhooks ADD COLUMN final_view MEDIUMBLOB', 'DO 0');
PREPARE change_final_views FROM @change;
EXECUTE change_final_views;

-- +goose Down
SET @change = IF(EXISTS (SELECT 1 FROM information_schema.columns WHERE table_schema = DATABASE() AND table_name = 'webhooks' AND column_name = 'final_view'),
    'ALTER TABLE webhooks DROP COLUMN final_view', 'DO 0');
PREPARE change_final_views FROM @change;
EXECUTE change_final_views;
