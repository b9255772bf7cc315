-- +goose Up
-- The chat and the early departures of correspondence matches, and each seat's place and rating change. Nodes of earlier releases ignore them.
CREATE TABLE match_members (
    match_id  INTEGER NOT NULL,
    player    INTEGER NOT NULL,
    seat      INTEGER NOT NULL,
    last_read INTEGER NOT NULL,
    departure INTEGER NOT NULL,
    PRIMARY KEY (match_id, player)
);
CREATE INDEX match_members_by_player ON match_members (player, departure);

ALTER TABLE chat_lines ADD COLUMN withheld INTEGER NOT NULL DEFAULT 0;
ALTER TABLE scores ADD COLUMN place INTEGER NOT NULL DEFAULT 0;
ALTER TABLE scores ADD COLUMN rating_change INTEGER;
ALTER TABLE match_seats ADD COLUMN departure INTEGER NOT NULL DEFAULT 0;
ALTER TABLE match_seats ADD COLUMN rating_change INTEGER;

-- +goose Down
ALTER TABLE match_seats DROP COLUMN rating_change;
ALTER TABLE match_seats DROP COLUMN departure;
ALTER TABLE scores DROP COLUMN rating_change;
ALTER TABLE scores DROP COLUMN place;
ALTER TABLE chat_lines DROP COLUMN withheld;
DROP TABLE match_members;
