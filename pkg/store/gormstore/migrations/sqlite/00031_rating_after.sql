-- +goose Up
-- Each seat's rating after a round. Nodes of earlier releases ignore it.
ALTER TABLE scores ADD COLUMN rating_after INTEGER;

-- +goose Down
ALTER TABLE scores DROP COLUMN rating_after;
