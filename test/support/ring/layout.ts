import { utf8Length } from "../../../src/base/utf8_bytes.ts";
import {
  enum8,
  f64le,
  group,
  i32le,
  type Layout,
  magic,
  repeat,
  repeatKeyed,
  repeatNodes,
  u8,
  u16be,
  utf8,
} from "../../../src/dumps/layout/layout.ts";
import { MOODS, type Ring, type Station } from "./ring.ts";

/**
 * A layout defines the encoder, the field map and the table in the documentation. A count or length
 * refers to an earlier sibling by name. Keys are written in the order you give them, so sort them.
 */

interface Visit {
  readonly lap: number;
  readonly times: number;
}

const name = ({ id }: Station): string => `Köln-${id}`;

function meanBalance({ stations }: Ring): number {
  return stations.reduce((total, { balance }) => total + balance, 0) / stations.length;
}

/**
 * Uses field types that other labs lack: signed and big-endian integers, UTF-8 and a double. The
 * optional note is a list of at most one element.
 */
export const layout: Layout<Ring> = [
  magic("RING"),
  u8("station_count", ({ stations }) => stations.length),
  f64le("mean_balance", meanBalance),
  repeatNodes(
    "stations",
    "station_count",
    ({ stations }) => stations,
    enum8<Station>("mood", MOODS, ({ mood }) => mood),
    u8<Station>("name_len", (station) => utf8Length(name(station))),
    utf8<Station>("name", "name_len", name),
    i32le<Station>("balance", ({ balance }) => balance),
    u8<Station>("has_note", ({ note }) => (note === null ? 0 : 1)),
    repeat<Station, number>(
      "note",
      "has_note",
      ({ note }) => (note === null ? [] : [note]),
      u16be("sent", (sent) => sent),
    ),
    u16be<Station>("visits_len", ({ visits }) => visits.size),
    repeatKeyed<Station, Visit>(
      "visits",
      "visits_len",
      "lap",
      ({ visits }) => [...visits].map(([lap, times]) => ({ lap, times })),
      u16be("lap", ({ lap }) => lap, "in ascending order"),
      u8("times", ({ times }) => times),
    ),
    group<Station>(
      "seal",
      u8("mark", () => 0xa5),
      u8("id", ({ id }) => id),
    ),
  ),
];
