export { n as PUBLIC, r as Reject, t as serve } from "./worker-CbHBcf19.js";
