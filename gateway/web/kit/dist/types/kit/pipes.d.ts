export declare const REPLIES = 4;
/** Writes the first line, answers each further line in order, and exits the process when the other end closes. flag names the option that starts the worker. */
export declare function answerLines(flag: string, first: string, answer: (line: string) => string | Promise<string>): void;
