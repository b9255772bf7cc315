export { r as PUBLIC, i as Reject, n as play, t as serve } from "./worker-TGXV8Rlc.js";
