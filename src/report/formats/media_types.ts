/** The formats of an exam, and their media types. Workflow commands and TAP have none. */
export const MEDIA_TYPES = {
  text: "text/plain",
  json: "application/json",
  // RFC 7763
  markdown: "text/markdown",
  // RFC 7303
  junit: "application/xml",
  // As the OASIS SARIF TC has registered it with IANA
  sarif: "application/sarif+json",
  github: "text/plain",
  tap: "text/plain",
} as const;

export type ReportFormatName = keyof typeof MEDIA_TYPES;
export const REPORT_FORMAT_NAMES = Object.keys(MEDIA_TYPES) as readonly ReportFormatName[];
