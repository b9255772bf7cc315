/** A gateway's error response, in the format of RFC 9457. */
export interface Problem {
  code?: string;
  detail?: string;
}

/** Reads a gateway's error response; undefined = it is somebody else's. Other servers use `code` and `detail` too, but not `request`. */
export async function problemOf(r: Response): Promise<Problem | undefined> {
  const body = (await r.json().catch(() => undefined)) as (Problem & { status?: unknown; request?: unknown }) | null | undefined;
  const own = body?.status === r.status && typeof body.request === "string" && /^[A-Z2-7]{26}$/.test(body.request);
  return own ? body : undefined;
}
