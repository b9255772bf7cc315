export { r as PUBLIC, i as Reject, n as play, t as serve } from "./worker-BmDOpN9n.js";
