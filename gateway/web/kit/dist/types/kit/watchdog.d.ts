/** Returns answer, watched by a thread that reports its stack while it keeps the process busy. */
export declare function watchForSlowness(answer: (line: string) => string): typeof answer;
