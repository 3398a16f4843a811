import { rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { rootCertificates } from "node:tls";
import { makeTemporaryFolder } from "../system/temporary_folder.ts";

interface CertificateFile {
  readonly file: string;
  remove(): void;
}

/**
 * Writes one of Node's CA certificates to a temporary file. workerd refuses to start without a
 * certificate, and slim container images have none. The oracle contacts nobody, so any will do.
 */
export function writeCaCertificate(): CertificateFile {
  const folder = makeTemporaryFolder("assay-ca-");
  const remove = (): void => {
    process.off("exit", remove);
    rmSync(folder, { recursive: true, force: true });
  };
  // Miniflare exits on a signal, without waiting for the oracle to be stopped.
  process.on("exit", remove);
  const file = join(folder, "ca.pem");
  writeFileSync(file, rootCertificates[0] as string);
  return { file, remove };
}
