import type { Ears, Socket } from "./line.js";
export type Open = (ears: Ears) => Socket;
/** Opens another socket whenever the newest is overdue, and takes the first that opens. The oldest go on, because they have come furthest. */
export declare function overlapping(open: Open): Open;
/**
 * Opens one socket at a time, because a browser holds back a second one to the same server until the first has opened. An HTTP request
 * to the site at `url` measures the link meanwhile, and a slow answer gives the socket more time.
 */
export declare function measuring(url: string, open: Open): Open;
