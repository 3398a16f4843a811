/**
 * Changes a request's URL to https if a proxy says that the client used it, so that links, commands
 * and the check of `Origin` use the client's scheme. The header needn't be trusted: it affects only
 * the response to its sender.
 */
export function withForwardedScheme(request: Request): Request {
  const { url, headers } = request;
  // Each proxy may append its own scheme, so the client's comes first.
  const isSecure = /^https\s*(,|$)/i.test(headers.get("X-Forwarded-Proto") ?? "");
  // Leave a URL with an invalid Host to the app, which rejects it.
  if (!isSecure || !url.startsWith("http:") || !URL.canParse(url)) return request;
  return new Request(url.replace("http:", "https:"), request);
}
