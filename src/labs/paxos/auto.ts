export { default as auto } from "../../../data/paxos/auto.json" with { type: "json" };
