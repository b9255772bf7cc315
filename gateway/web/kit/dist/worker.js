export { n as PUBLIC, r as Reject, t as serve } from "./worker-BznNCEx2.js";
