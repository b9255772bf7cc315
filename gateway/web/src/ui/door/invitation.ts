// What a room's link says before the login.
import { codeOf } from "../../engine/outcome";
import { Api } from "../../net/api";
import { Code } from "../../proto/wire";
import { gameName } from "../lobby/names.svelte";
import { playerName, t } from "../texts";

/** Asks whose room has this code. The returned function words the answer in the current language. */
export async function invitation(code: number, api: Pick<Api, "json"> = new Api(location.origin)): Promise<() => string> {
  try {
    const { host, game, title } = (await api.json(`rooms/invitation?code=${code}`)) as { host?: string; game?: string; title?: string };
    if (!host || !game) return () => t("invited");
    return () => t("invitedBy", { name: playerName(host), game: gameName({ game, title }) });
  } catch (err) {
    return () => t(codeOf(err) === Code.ROOM_UNKNOWN ? "invitedToNone" : "invited");
  }
}
