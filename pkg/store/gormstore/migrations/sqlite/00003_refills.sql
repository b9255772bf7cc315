-- +goose Up
-- What players were given because they had too few points left to play.
CREATE TABLE refills (
    player  INTEGER PRIMARY KEY,
    points  INTEGER NOT NULL,
    times   INTEGER NOT NULL,
    last_ms INTEGER NOT NULL
);

-- +goose Down
DROP TABLE refills;
