/** The top of a chart's axis: the smallest of 1, 2, 5, 10, 20 and so on that holds the highest value. */
export function axisTop(highest: number): number {
  const power = 10 ** Math.floor(Math.log10(Math.max(highest, 1)));
  return [1, 2, 5].map((step) => step * power).find((top) => top >= highest) ?? 10 * power;
}

/** Labels the top of a time axis, which is a round number of microseconds. */
export function timeTick(us: number): string {
  if (us < 1000) return `${us} µs`;
  return us < 1_000_000 ? `${us / 1000} ms` : `${us / 1_000_000} s`;
}
