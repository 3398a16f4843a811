import { expect, test } from "vitest";
import { describeContents } from "../../../../src/web/model/explore/message_contents.ts";

test.each([
  [
    { epoch: 1, voted: true },
    [
      ["epoch", "1"],
      ["voted", "true"],
    ],
  ],
  [{ zxid: { epoch: 1, counter: 3 } }, [["zxid", "epoch 1, counter 3"]]],
  [
    { transaction: { zxid: { epoch: 1, counter: 3 }, payload: "" } },
    [["transaction", "zxid (epoch 1, counter 3), payload (empty)"]],
  ],
  [{ leader: null }, [["leader", "null"]]],
])("the contents %j in words", (contents, words) => {
  expect(describeContents({ contents })).toEqual(words);
});
