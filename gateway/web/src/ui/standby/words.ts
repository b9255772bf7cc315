import { texts } from "../texts";
import { en } from "./en";
import { zh } from "./zh";

export const t = texts(en, zh);
