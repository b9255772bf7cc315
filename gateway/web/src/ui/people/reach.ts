// Which players can still be addressed.

interface Named {
  player: bigint; // 0 = a table's bot
  name: string;
}

/** Whether a player can be challenged, befriended or blocked: neither a table's bot nor a deleted account. */
export const isReachable = ({ player, name }: Named): boolean => player !== 0n && name !== "deleted";

/** Whether a seat can ask for a rematch. Bots are replaced, but every other player has to accept. */
export function mayRematch(seats: readonly Named[], own: number, blocked: readonly Named[]): boolean {
  const opponents = seats.filter(({ player }, seat) => seat !== own && player !== 0n);
  const mayAccept = (opponent: Named): boolean => isReachable(opponent) && !blocked.some(({ player }) => player === opponent.player);
  return opponents.length > 0 && opponents.every(mayAccept);
}
