import { describe, expect, test } from "vitest";
import { hashInText } from "../../src/base/hash_text.ts";

const HASH = "00ff".repeat(16);
const UPPER = HASH.toUpperCase();
const SPACED = HASH.replace(/..(?!$)/g, "$& ");

describe("a SHA-256", () => {
  test.each([
    ["the digits alone", HASH],
    ["digits in upper case", HASH.toUpperCase()],
    ["digits with white space around them", `  ${HASH}\r\n`],
    ["sha256sum FILE", `${HASH}  dump.bin\n`],
    ["sha256sum --binary FILE", `${HASH} *dump.bin\n`],
    ["sha256sum < FILE", `${HASH}  -\n`],
    ["sha256sum of a name with a backslash", `\\${HASH}  a\\\\b.bin\n`],
    ["sha256sum --tag FILE, and BSD", `SHA256 (dump (1).bin) = ${HASH}\n`],
    ["openssl dgst -sha256 FILE", `SHA2-256(dump.bin)= ${HASH}\n`],
    ["an older openssl", `SHA256(dump.bin)= ${HASH}\n`],
    ["a registry", `sha256:${HASH}`],
    [
      "Get-FileHash FILE",
      `\r\nAlgorithm       Hash            Path\r\n---------       ----            ----\r\nSHA256          ${UPPER}       C:\\x\\a b.bin\r\n\r\n\r\n`,
    ],
    ["a single row of Get-FileHash", `SHA256 ${UPPER}`],
    [
      "Get-FileHash FILE | Format-List",
      `\r\nAlgorithm : SHA256\r\nHash      : ${UPPER}\r\nPath      : C:\\dump.bin\r\n`,
    ],
    [
      "certutil -hashfile FILE SHA256",
      `SHA256 hash of dump.bin:\r\n${HASH}\r\nCertUtil: -hashfile command completed successfully.\r\n`,
    ],
    [
      "certutil in another language",
      `Hachage SHA256 de dump.bin :\r\n${HASH}\r\nCertUtil: -hashfile La commande s'est terminée correctement.\r\n`,
    ],
    ["an older certutil", `SHA256 hash of file dump.bin:\r\n${SPACED}\r\nCertUtil: …\r\n`],
  ])("is found in %s", (_, text) => expect(hashInText(text)).toBe(HASH));

  test.each([
    ["nothing", ""],
    ["63 digits", HASH.slice(1)],
    ["65 digits", `${HASH}0`],
    ["another letter", `${HASH.slice(1)}g`],
    ["digits followed directly by a name", `${HASH}dump.bin`],
    ["the hashes of two files", `${HASH}  a.bin\n${HASH}  b.bin\n`],
    ["another hash", `SHA512 (dump.bin) = ${HASH}`],
    ["a keyed hash", `HMAC-SHA256(dump.bin)= ${HASH}`],
    ["two files of Get-FileHash", `SHA256  ${UPPER}  a\r\nSHA256  ${UPPER}  b\r\n`],
    ["another hash of Get-FileHash", `MD5   ${UPPER.slice(32)}  a\r\n`],
    ["certutil without SHA256", `SHA1 hash of dump.bin:\r\n${HASH.slice(24)}\r\nCertUtil: …`],
  ])("isn't found in %s", (_, text) => expect(hashInText(text)).toBeNull());
});
