import { expect, test } from "vitest";
import { hashCommand } from "../../../src/web/model/oracle_commands.ts";

const query = { scenario: `it's "a" $b & [c]+d` };
const encoded = "scenario=it%27s+%22a%22+%24b+%26+%5Bc%5D%2Bd";

test("a case name can't break the quoting of the curl command", () => {
  expect(hashCommand("https://oracle.example", "orchard", query)).toBe(
    `curl -sS --fail-with-body 'https://oracle.example/v1/labs/orchard/expected?${encoded}&format=text'`,
  );
});
