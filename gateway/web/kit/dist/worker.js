export { n as PUBLIC, r as Reject, t as serve } from "./worker-D0OhXcqt.js";
