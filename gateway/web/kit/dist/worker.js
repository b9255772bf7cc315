export { n as PUBLIC, r as Reject, t as serve } from "./worker-BGHOydo3.js";
