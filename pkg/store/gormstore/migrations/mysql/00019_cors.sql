-- +goose NO TRANSACTION
-- +goose Up
-- A bucket's CORS rules, as an S3 CORSConfiguration document. Nodes of earlier releases ignore the column.
SET @change = IF(NOT EXISTS (SELECT 1 FROM information_schema.columns WHERE table_schema = DATABASE() AND table_name = 'buckets' AND column_name = 'cors'),
    'ALTER TABLE buckets ADD COLUMN cors TEXT', 'DO 0');
PREPARE change_buckets FROM @change;
EXECUTE change_buckets;

-- +goose Down
SET @change = IF(EXISTS (SELECT 1 FROM information_schema.columns WHERE table_schema = DATABASE() AND table_name = 'buckets' AND column_name = 'cors'),
    'ALTER TABLE buckets DROP COLUMN cors', 'DO 0');
PREPARE change_buckets FROM @change;
EXECUTE change_buckets;
