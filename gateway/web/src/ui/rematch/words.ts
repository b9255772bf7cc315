import { playerName, t as common, texts } from "../texts";
import { en } from "./en";
import type { RematchView } from "./rematch";
import { zh } from "./zh";

export const t = texts(en, zh);

/** Says how a rematch stands; "" = there is nothing to say. */
export function statusOf({ stage, names }: RematchView): string {
  if (stage === "none" || stage === "possible") return "";
  return t(stage, { n: names.length, names: names.map((name) => playerName(name)).join(common("listed")) });
}
