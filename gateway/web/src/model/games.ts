// All that a client needs once it sits at a table; a page loads it after it is shown.
import { create, toBinary } from "@bufbuild/protobuf";
import { MoveSchema as GomokuMoveSchema } from "../proto/gomoku";
import { MoveSchema } from "../proto/mahjong";
import type { Answer } from "./state";

export { verify } from "./fair";
export { mayLeave } from "./offers";
export { dealt, paused, shown, sitDown, take } from "./table";

export const answered = (answer: Answer) => toBinary(MoveSchema, create(MoveSchema, { answer }));

export const placed = (point?: { x: number; y: number }) =>
  toBinary(GomokuMoveSchema, create(GomokuMoveSchema, { answer: point ? { case: "place", value: point } : { case: "resign", value: {} } }));
