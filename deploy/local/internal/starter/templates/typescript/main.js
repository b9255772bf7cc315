// Nodes start this script as a worker process.
import "tsx"; // lets Node.js load TypeScript in later imports
import { serve } from "teahouse-client/worker";

const { game } = await import("./rules.ts");
serve(game, { api: 3 });
