export { n as PUBLIC, r as Reject, t as serve } from "./worker-NkY3Rh4X.js";
