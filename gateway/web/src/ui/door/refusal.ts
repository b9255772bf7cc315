import type { Connection } from "../../net/client";
import { t } from "../texts";

/** Why a guest's name was refused. The server answers every such name with BAD_REQUEST, so only the detail says that an account has it. */
export const nameRefusal = ({ detail }: Connection): string => t(detail?.includes("a registered player has this name") ? "nameOfAccount" : "nameRefused");
