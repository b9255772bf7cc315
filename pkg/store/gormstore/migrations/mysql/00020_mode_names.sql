-- +goose NO TRANSACTION
-- +goose Up
-- The name of a queue's mode is any UTF-8 text. With an ASCII column, hands of other modes could not be settled.
ALTER TABLE skills MODIFY mode VARCHAR(64) CHARACTER SET utf8mb4 COLLATE utf8mb4_bin NOT NULL;
ALTER TABLE gains MODIFY mode VARCHAR(64) CHARACTER SET utf8mb4 COLLATE utf8mb4_bin NOT NULL;

-- +goose Down
-- Earlier versions work with these columns, and narrowing them could lose rows.
DO 0;
