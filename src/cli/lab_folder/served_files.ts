import { LIMITS } from "../../base/limits.ts";
import { LruCache } from "../../base/lru_cache.ts";
import type { CustomCase } from "../../custom_labs/cases/read_cases.ts";
import { goldenFile, needsRecording } from "../../custom_labs/custom_lab.ts";
import type { LabFiles } from "../../custom_labs/lab_files.ts";
import { fetchLabFile, fetchSmallLabFiles } from "../oracles/http_oracle.ts";

/**
 * Enough for a full batch of each kind of file, and for the files of the cases that are running.
 */
const KEPT_BYTES = 32 * 1024 * 1024;

/** The files of one kind, such as the inputs, in the order of their cases. */
interface Series {
  readonly paths: readonly string[];
  isBegun: boolean;
}

/**
 * Fetches a served lab's files. Oracles are rate-limited, so from the second file of a kind on, it
 * prefetches those of the following cases in batches.
 */
export class ServedFiles implements LabFiles {
  private readonly endpoint: string;
  private readonly lab: string;
  private readonly kept = new LruCache<Uint8Array>(KEPT_BYTES);
  private readonly seriesOf = new Map<string, Series>();
  /** Files that were already requested, which later batches skip. */
  private readonly asked = new Set<string>();
  private hasBatches = true;
  /** Serialises the batches, because one in flight may bring the next file. */
  private lastBatch: Promise<void> = Promise.resolve();

  constructor(endpoint: string, lab: string) {
    this.endpoint = endpoint;
    this.lab = lab;
  }

  /** Registers the order in which the cases will run, for prefetching. */
  expect(cases: readonly CustomCase[]): void {
    const recorded = cases.filter(needsRecording);
    for (const paths of [
      cases.flatMap(({ input }) => input?.path ?? []),
      cases.flatMap(({ expected }) => expected?.path ?? []),
      recorded.map(({ name }) => goldenFile(name)),
      recorded.map(({ name }) => goldenFile(name, "digests")),
    ]) {
      const series = { paths: [...new Set(paths)], isBegun: false };
      for (const path of paths) this.seriesOf.set(path, series);
    }
  }

  async read(path: string): Promise<Uint8Array | null> {
    this.lastBatch = this.lastBatch.then(() => this.readAhead(path));
    await this.lastBatch;
    const bytes = this.kept.peek(path) ?? (await fetchLabFile(this.endpoint, this.lab, path));
    if (bytes === null) return null;
    this.kept.use(path, bytes, bytes.length);
    // Return a copy, because the caller may free the buffer.
    return bytes.slice();
  }

  private async readAhead(path: string): Promise<void> {
    const series = this.seriesOf.get(path);
    if (series === undefined || this.asked.has(path)) return;
    if (series.isBegun && this.hasBatches) {
      const following = series.paths.slice(series.paths.indexOf(path));
      const unasked = following.filter((nextPath) => !this.asked.has(nextPath));
      await this.fetchBatch(unasked.slice(0, LIMITS.batch_files));
    }
    series.isBegun = true;
    this.asked.add(path);
  }

  private async fetchBatch(paths: readonly string[]): Promise<void> {
    const files = await fetchSmallLabFiles(this.endpoint, this.lab, paths);
    this.hasBatches = files !== null;
    for (const [path, bytes] of files ?? []) {
      this.asked.add(path);
      if (bytes !== null) this.kept.use(path, bytes, bytes.length);
    }
  }
}
