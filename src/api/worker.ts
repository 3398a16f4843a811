import { REGISTRY } from "../labs/registry.ts";
import { createApp } from "./app.ts";
import { warmUp } from "./warm_up.ts";

const app = createApp();
await warmUp(app, REGISTRY);

export default app;
