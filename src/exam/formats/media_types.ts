/** Each exam format's media type. GitHub's workflow commands and TAP have no registered type. */
export const MEDIA_TYPES = {
  text: "text/plain",
  json: "application/json",
  // RFC 7763
  markdown: "text/markdown",
  // RFC 7303
  junit: "application/xml",
  // Registered with IANA by the OASIS SARIF TC
  sarif: "application/sarif+json",
  github: "text/plain",
  tap: "text/plain",
} as const;

export type ReportFormatName = keyof typeof MEDIA_TYPES;
export const REPORT_FORMAT_NAMES = Object.keys(MEDIA_TYPES) as readonly ReportFormatName[];
