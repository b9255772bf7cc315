-- +goose Up
-- The final public view of a round, for its event. Nodes of earlier releases ignore it.
ALTER TABLE webhooks ADD COLUMN final_view BLOB;

-- +goose Down
ALTER TABLE webhooks DROP COLUMN final_view;
