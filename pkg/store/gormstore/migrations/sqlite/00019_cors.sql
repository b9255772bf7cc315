-- +goose Up
-- A bucket's CORS rules, as an S3 CORSConfiguration document. Nodes of earlier releases ignore the column.
ALTER TABLE buckets ADD COLUMN cors TEXT;

-- +goose Down
ALTER TABLE buckets DROP COLUMN cors;
