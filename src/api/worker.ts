import { env } from "cloudflare:workers";
import { REGISTRY } from "../labs/registry.ts";
import { createApp } from "./app.ts";
import { diagnosisWorkIn } from "./http/bindings.ts";
import { warmUp } from "./warm_up.ts";

const app = createApp();
await warmUp(app, REGISTRY, diagnosisWorkIn(env) !== undefined);

export default app;
