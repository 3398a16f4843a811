import * as fc from "fast-check";
import { expect, test } from "vitest";
import { KeySlots, keyText } from "../../../src/labs/kv/key_slots.ts";
import { OperationLog } from "../../../src/labs/kv/operation_log.ts";
import { StateMachine } from "../../../src/labs/kv/state_machine.ts";

const keyNumber = fc.oneof(fc.nat(12), fc.nat(2000), fc.integer({ min: 0, max: 2 ** 32 - 1 }));

test("a state machine always has the same live keys and values as a map, in byte order", async () => {
  const operation = fc.record({ number: keyNumber, isPut: fc.boolean(), isAsked: fc.boolean() });
  await fc.assert(
    fc.property(fc.array(operation, { maxLength: 300 }), (operations) => {
      const [log, keys] = [new OperationLog(), new KeySlots()];
      const state = new StateMachine(log, keys);
      const map = new Map<string, number>();
      for (const [i, { number, isPut, isAsked }] of operations.entries()) {
        log.append(isPut, keys.slotOf(number), 0, i);
        if (isPut) map.set(keyText(number), i);
        else map.delete(keyText(number));
        if (!isAsked) continue;
        state.advance(log.length);
        const order = [...state.inOrder()];
        expect(state.live_keys).toBe(map.size);
        expect(order.map((slot) => keyText(keys.numberOf(slot)))).toEqual([...map.keys()].sort());
        for (const slot of order) {
          const value = log.value(state.writerOf(slot) as number);
          expect(value).toEqual({ hi: 0, lo: map.get(keyText(keys.numberOf(slot))) });
        }
      }
    }),
    { numRuns: 300 },
  );
});
