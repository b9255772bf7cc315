-- +goose Up
-- Only MySQL restricted the names of modes to ASCII.
SELECT 1;

-- +goose Down
SELECT 1;
