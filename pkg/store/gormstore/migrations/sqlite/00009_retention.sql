-- +goose Up
-- The highest term of a process that has deleted what is old. One with a lower term may not.
CREATE TABLE retention (
    one  INTEGER PRIMARY KEY CHECK (one = 1),
    term INTEGER NOT NULL
);
CREATE INDEX names_end ON names (until_ms);
CREATE INDEX reports_age ON reports (at_ms);

-- +goose Down
DROP INDEX reports_age;
DROP INDEX names_end;
DROP TABLE retention;
