import type { TableState } from "../../model/state";
import { longTime } from "../texts/times";

const [fast, slow] = [250, 20_000];

/**
 * ticks is the time of this machine, renewed while `runs` says so: four times a second, or rarely while the soonest of `ends` that is
 * still to come is too far away for a clock to show seconds. Call it in a component's script.
 */
export function ticks(runs: () => boolean, ends: () => number[] = () => []): { readonly now: number } {
  let now = $state(Date.now());
  $effect(() => {
    if (!runs()) return;
    const moments = ends();
    let timer: ReturnType<typeof setTimeout>;
    const tick = (): void => {
      const at = (now = Date.now());
      const coming = moments.filter((end) => end > at);
      timer = setTimeout(tick, coming.length > 0 && Math.min(...coming) - at > longTime + slow ? slow - (at % slow) : fast); // all clocks tick together
    };
    tick();
    return () => clearTimeout(timer);
  });
  return {
    get now() {
      return now;
    },
  };
}

/** The moments that a table's own clock counts down to. */
export function deadlines({ question, turn, between }: TableState): number[] {
  const open = between ? undefined : (question ?? turn);
  return open ? [open.deadline, open.reserveUntil] : [];
}
