-- +goose Up
-- A deleted account whose name may still stand in scores and chat_lines, up to these keys. name takes its place.
CREATE TABLE erasures (
    player        INTEGER NOT NULL PRIMARY KEY,
    name          TEXT    NOT NULL,
    settlement_id INTEGER NOT NULL,
    say_key       INTEGER NOT NULL
);

-- Retention deletes talks long after their last line.
CREATE INDEX chat_talks_age ON chat_talks (at_ms);

-- +goose Down
DROP INDEX chat_talks_age;
DROP TABLE erasures;
