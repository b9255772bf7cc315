-- +goose NO TRANSACTION
-- +goose Up
-- What players say: in the lobby (low and high are 0), or two to each other (low is the smaller id). Written by node/chat, and by nobody else.
-- Retention deletes lines by at_ms, in any order: numbers are never given again, because chat_talks has the last one.
CREATE TABLE IF NOT EXISTS chat_lines (
    low     BIGINT       NOT NULL,
    high    BIGINT       NOT NULL,
    number  BIGINT       NOT NULL,
    player  BIGINT       NOT NULL,
    name    VARCHAR(255) NOT NULL,
    text    VARCHAR(800) NOT NULL,
    emote   INT          NOT NULL,
    at_ms   BIGINT       NOT NULL,
    say_key BIGINT       NOT NULL,
    hidden  BOOLEAN      NOT NULL,
    PRIMARY KEY (low, high, number),
    KEY chat_lines_said (player, say_key),
    KEY chat_lines_age (at_ms)
) ENGINE = InnoDB ROW_FORMAT = DYNAMIC DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_general_ci;

-- What was said between two players, as each of them sees it: last is the number of the newest line for him. In the row whose player is the smaller
-- id, and in that of the lobby (0, 0), given is the number that was given last; who holds its lock gives the next one.
CREATE TABLE IF NOT EXISTS chat_talks (
    player BIGINT       NOT NULL,
    other  BIGINT       NOT NULL,
    given  BIGINT       NOT NULL,
    last   BIGINT       NOT NULL,
    unread INT UNSIGNED NOT NULL,
    at_ms  BIGINT       NOT NULL,
    PRIMARY KEY (player, other),
    KEY chat_talks_newest (player, at_ms)
) ENGINE = InnoDB ROW_FORMAT = DYNAMIC DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_general_ci;

-- Whom operators do not let talk, until when. Retention deletes rows by until_ms.
CREATE TABLE IF NOT EXISTS mutes (
    player   BIGINT NOT NULL PRIMARY KEY,
    until_ms BIGINT NOT NULL,
    KEY mutes_end (until_ms)
) ENGINE = InnoDB ROW_FORMAT = DYNAMIC DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_general_ci;

-- What players say about lines of others, with the lines around them as JSON. Retention deletes rows by at_ms.
CREATE TABLE IF NOT EXISTS chat_reports (
    player BIGINT       NOT NULL,
    other  BIGINT       NOT NULL,
    number BIGINT       NOT NULL,
    about  BIGINT       NOT NULL,
    text   VARCHAR(500) NOT NULL,
    around MEDIUMTEXT   NOT NULL,
    at_ms  BIGINT       NOT NULL,
    PRIMARY KEY (player, other, number),
    KEY chat_reports_about (about, at_ms),
    KEY chat_reports_age (at_ms)
) ENGINE = InnoDB ROW_FORMAT = DYNAMIC DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_general_ci;

-- How players stand with each other: two rows a pair, written by node/people. They go with an account.
CREATE TABLE IF NOT EXISTS friends (
    player BIGINT  NOT NULL,
    other  BIGINT  NOT NULL,
    state  TINYINT NOT NULL,
    at_ms  BIGINT  NOT NULL,
    PRIMARY KEY (player, other),
    KEY friends_other (other)
) ENGINE = InnoDB ROW_FORMAT = DYNAMIC DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_general_ci;

-- Whom players have blocked. They go with an account.
CREATE TABLE IF NOT EXISTS blocks (
    player BIGINT NOT NULL,
    other  BIGINT NOT NULL,
    at_ms  BIGINT NOT NULL,
    PRIMARY KEY (player, other),
    KEY blocks_other (other)
) ENGINE = InnoDB ROW_FORMAT = DYNAMIC DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_general_ci;

-- What operators tell everybody. Retention deletes rows by until_ms.
CREATE TABLE IF NOT EXISTS announcements (
    id       BIGINT       NOT NULL AUTO_INCREMENT PRIMARY KEY,
    en       VARCHAR(500) NOT NULL,
    zh       VARCHAR(500) NOT NULL,
    at_ms    BIGINT       NOT NULL,
    until_ms BIGINT       NOT NULL,
    at_login BOOLEAN      NOT NULL,
    KEY announcements_end (until_ms)
) ENGINE = InnoDB ROW_FORMAT = DYNAMIC DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_general_ci;

-- +goose Down
DROP TABLE IF EXISTS announcements;
DROP TABLE IF EXISTS blocks;
DROP TABLE IF EXISTS friends;
DROP TABLE IF EXISTS chat_reports;
DROP TABLE IF EXISTS mutes;
DROP TABLE IF EXISTS chat_talks;
DROP TABLE IF EXISTS chat_lines;
