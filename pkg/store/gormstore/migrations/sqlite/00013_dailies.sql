-- +goose Up
-- The deal that everybody plays on a day, which counts from 1970. The wall follows from secret.
CREATE TABLE dailies (
    day     INTEGER NOT NULL PRIMARY KEY,
    secret  BLOB    NOT NULL,
    game    TEXT    NOT NULL,
    version INTEGER NOT NULL,
    rules   BLOB    NOT NULL
);

-- How a player plays it. state holds all that is hidden from him.
CREATE TABLE attempts (
    id      INTEGER PRIMARY KEY AUTOINCREMENT,
    player  INTEGER NOT NULL,
    day     INTEGER NOT NULL,
    at_ms   INTEGER NOT NULL,
    answers INTEGER NOT NULL,
    state   BLOB    NOT NULL,
    done    INTEGER NOT NULL,
    points  INTEGER NOT NULL,
    streak  INTEGER NOT NULL
);
CREATE UNIQUE INDEX attempts_player ON attempts (player, day);

-- How many have a result.
CREATE TABLE daily_scores (
    day     INTEGER NOT NULL,
    points  INTEGER NOT NULL,
    players INTEGER NOT NULL,
    PRIMARY KEY (day, points)
);

-- +goose Down
DROP TABLE daily_scores;
DROP TABLE attempts;
DROP TABLE dailies;
