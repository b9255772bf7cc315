// Nodes start this script as a worker process.
import { serve } from "teahouse-client/worker";
import { game } from "./rules.js";

serve(game, { api: 3 });
