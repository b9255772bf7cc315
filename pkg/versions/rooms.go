package versions

// RoomSwitches lets room.enter take a player out of another room or a queue, and tells a kicked player why it is refused.
const RoomSwitches Feature = Custody
