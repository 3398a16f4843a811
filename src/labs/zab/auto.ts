export { default as auto } from "../../../data/zab/auto.json" with { type: "json" };
