-- +goose Up
-- What players say: in the lobby (low and high are 0), or two to each other (low is the smaller id). Written by node/chat, and by nobody else.
-- Retention deletes lines by at_ms, in any order: numbers are never given again, because chat_talks has the last one.
CREATE TABLE chat_lines (
    low      INTEGER NOT NULL,
    high     INTEGER NOT NULL,
    number   INTEGER NOT NULL,
    player   INTEGER NOT NULL,
    name     TEXT    NOT NULL,
    text     TEXT    NOT NULL,
    emote    INTEGER NOT NULL,
    at_ms    INTEGER NOT NULL,
    say_key  INTEGER NOT NULL,
    hidden   BOOLEAN NOT NULL,
    PRIMARY KEY (low, high, number)
);
CREATE INDEX chat_lines_said ON chat_lines (player, say_key);
CREATE INDEX chat_lines_age ON chat_lines (at_ms);

-- What was said between two players, as each of them sees it: last is the number of the newest line for him. In the row whose player is the smaller
-- id, and in that of the lobby (0, 0), given is the number that was given last; who holds its lock gives the next one.
CREATE TABLE chat_talks (
    player   INTEGER NOT NULL,
    other    INTEGER NOT NULL,
    given    INTEGER NOT NULL,
    last     INTEGER NOT NULL,
    unread   INTEGER NOT NULL,
    at_ms    INTEGER NOT NULL,
    PRIMARY KEY (player, other)
);
CREATE INDEX chat_talks_newest ON chat_talks (player, at_ms);

-- Whom operators do not let talk, until when. Retention deletes rows by until_ms.
CREATE TABLE mutes (
    player   INTEGER NOT NULL PRIMARY KEY,
    until_ms INTEGER NOT NULL
);
CREATE INDEX mutes_end ON mutes (until_ms);

-- What players say about lines of others, with the lines around them as JSON. Retention deletes rows by at_ms.
CREATE TABLE chat_reports (
    player   INTEGER NOT NULL,
    other    INTEGER NOT NULL,
    number   INTEGER NOT NULL,
    about    INTEGER NOT NULL,
    text     TEXT    NOT NULL,
    around   TEXT    NOT NULL,
    at_ms    INTEGER NOT NULL,
    PRIMARY KEY (player, other, number)
);
CREATE INDEX chat_reports_about ON chat_reports (about, at_ms);
CREATE INDEX chat_reports_age ON chat_reports (at_ms);

-- How players stand with each other: two rows a pair, written by node/people. They go with an account.
CREATE TABLE friends (
    player   INTEGER NOT NULL,
    other    INTEGER NOT NULL,
    state    INTEGER NOT NULL,
    at_ms    INTEGER NOT NULL,
    PRIMARY KEY (player, other)
);
CREATE INDEX friends_other ON friends (other);

-- Whom players have blocked. They go with an account.
CREATE TABLE blocks (
    player   INTEGER NOT NULL,
    other    INTEGER NOT NULL,
    at_ms    INTEGER NOT NULL,
    PRIMARY KEY (player, other)
);
CREATE INDEX blocks_other ON blocks (other);

-- What operators tell everybody. Retention deletes rows by until_ms.
CREATE TABLE announcements (
    id       INTEGER PRIMARY KEY AUTOINCREMENT,
    en       TEXT    NOT NULL,
    zh       TEXT    NOT NULL,
    at_ms    INTEGER NOT NULL,
    until_ms INTEGER NOT NULL,
    at_login BOOLEAN NOT NULL
);
CREATE INDEX announcements_end ON announcements (until_ms);

-- +goose Down
DROP TABLE announcements;
DROP TABLE blocks;
DROP TABLE friends;
DROP TABLE chat_reports;
DROP TABLE mutes;
DROP TABLE chat_talks;
DROP TABLE chat_lines;
