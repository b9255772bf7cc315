-- +goose Up
-- The cursors of unfinished work on players' histories, the indexes that they follow, and one of the packs' places. Nodes of earlier releases ignore them.
CREATE TABLE cleanups (
    player INTEGER NOT NULL,
    task   INTEGER NOT NULL,
    name   TEXT    NOT NULL,
    up_to  INTEGER NOT NULL,
    PRIMARY KEY (player, task)
);
CREATE INDEX match_seats_by_end ON match_seats (player, ended_ms, match_id);
CREATE INDEX chat_reports_by_player ON chat_reports (player, at_ms);
CREATE INDEX packs_by_place ON packs (place);

-- +goose Down
DROP INDEX packs_by_place;
DROP INDEX chat_reports_by_player;
DROP INDEX match_seats_by_end;
DROP TABLE cleanups;
