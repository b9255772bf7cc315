/** A gateway's error response, in the format of RFC 9457. */
export interface Problem {
    code?: string;
    detail?: string;
}
/** Reads a gateway's error response; undefined = it is somebody else's. Other servers use `code` and `detail` too, but not `request`. */
export declare function problemOf(r: Response): Promise<Problem | undefined>;
