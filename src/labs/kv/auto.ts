export { default as auto } from "../../../data/kv/auto.json" with { type: "json" };
