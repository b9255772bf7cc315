export { n as PUBLIC, r as Reject, t as serve } from "./worker-B71kvcX3.js";
