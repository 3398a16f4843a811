import { once } from "node:events";
import { createServer, isIP, SocketAddress } from "node:net";
import { UsageError } from "../../arguments/usage.ts";

/**
 * Parses --host, and returns the address in its shortest form. Throws a UsageError if this machine
 * can't listen there, which workerd would report only after the build, and at length.
 */
export async function parseHost(text: string): Promise<string> {
  // A URL can't contain a zone, as in fe80::1%eth0.
  if (isIP(text) === 0 || text.includes("%")) {
    throw new UsageError(
      `--host is ${JSON.stringify(text)}; expected an IP address, such as 0.0.0.0`,
    );
  }
  const family = isIP(text) === 4 ? "ipv4" : "ipv6";
  const { address } = new SocketAddress({ address: text, family });
  const probe = createServer().listen(0, address);
  await once(probe, "listening").catch(({ code }: NodeJS.ErrnoException) => {
    throw new UsageError(`--host ${text} isn't available on this machine (${code})`);
  });
  probe.close();
  return address;
}

/** Whether a server that listens on this address accepts connections from other machines. */
export function isShared(host: string): boolean {
  return !/^((::ffff:)?127\.|::1$)/.test(host);
}
