export { default as auto } from "../../../data/raft/auto.json" with { type: "json" };
