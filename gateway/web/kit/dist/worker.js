export { n as PUBLIC, r as Reject, t as serve } from "./worker-BcqBR7D5.js";
