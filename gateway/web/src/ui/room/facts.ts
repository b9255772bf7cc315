// A room's settings in words.
import type { ListedRoom, RoomPlay } from "../../proto/wire";
import { offered, stakeText } from "../lobby/names.svelte";
import { catalogues } from "../rules/catalogues";
import { said, type Value } from "../rules/sheet";
import { t as rules } from "../rules/words";
import { speaks } from "../settings.svelte";
import { t as common } from "../texts";
import { exact } from "../texts/times";
import { openEndedHands } from "./games";
import { t } from "./words";

/** Whether a room's rounds are rated; "" = its queue is not known yet. */
function rated({ queue, openSeats }: RoomPlay): string {
  if (!queue || openSeats) return common("unrated");
  const known = offered.queues.find(({ name }) => name === queue);
  return known ? common(known.rated ? "rated" : "unrated") : "";
}

/** The settings other than the game's options. */
export const facts = (p: RoomPlay): string[] => [
  p.hands !== openEndedHands && t("rounds", { n: p.hands }, p.game),
  p.openSeats && t("openSeats"),
  rated(p),
  ...(p.queue ? [stakeText(p.stake), t("public")] : [t(p.bots ? "withBots" : "withoutBots")]),
  p.untimed && t("isUntimed"),
  p.correspondence && t("isCorrespondence"),
  p.turnMs === 0 && !p.correspondence ? t("bankOnly") : p.turnMs && t("perMove", { time: exact(p.turnMs) }),
  p.reserveMs !== undefined && t("bank", { time: exact(p.reserveMs) }),
  p.incrementMs && t("increment", { time: exact(p.incrementMs) }),
  p.hasData && t("hasData"),
  p.unwatched ? t("unseen") : p.watchS && t("seen", { time: exact(p.watchS * 1000) }),
].filter((fact) => typeof fact === "string" && fact !== "") as string[];

/** The options of a listed room, which has only those that differ from the game's defaults. */
export function options({ play, moreOptions }: ListedRoom): string[] {
  const known = catalogues[play?.game ?? ""]?.groups.flatMap((group) => group.options);
  const changed = JSON.parse(new TextDecoder().decode(play?.rules) || "{}") as Record<string, Value>;
  const lines = Object.entries(changed).map(([key, value]) => {
    const option = known?.find((o) => o.key === key);
    const plain = typeof value === "boolean" ? rules(value ? "yes" : "no") : [value].flat().join(t("listed"));
    return t("option", { name: option?.label[speaks()] ?? key, value: (option && said(option, value, speaks())) ?? plain });
  });
  return moreOptions ? [...lines, t("moreOptions")] : lines;
}
