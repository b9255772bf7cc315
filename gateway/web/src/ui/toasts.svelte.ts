// Short messages at the edge of the page. Each disappears after a few seconds, or as soon as its cause is gone:
//
//   toast(t("copied"))
//   toast(t("wantsToBe", { name }), { does: t("accept"), act: accept, holds: () => stillAsks })
interface Options {
  does?: string; // the label of its button
  act?: () => void;
  ms?: number;
  about?: string; // its subject, by default its text; a subject has one toast at a time
  holds?: () => boolean; // reads reactive state; the toast disappears once this is false
}

export interface Toast extends Options {
  id: number;
  text: string;
}

const most = 3; // the oldest goes first
const shown: Toast[] = $state([]);
let last = 0;

export const toasts: readonly Toast[] = shown;

/** Shows a text, in place of any toast with the same subject or text. */
export function toast(text: string, options: Options = {}): void {
  if (text === "") return;
  const about = options.about ?? text;
  for (const old of shown.filter((t) => t.about === about || t.text === text)) drop(old.id);
  const id = ++last;
  shown.push({ ...options, id, text, about });
  if (shown.length > most) shown.shift();
  setTimeout(() => drop(id), options.ms ?? (options.act ? 10_000 : 5_000));
}

/** Removes the toast about a subject. */
export function retract(about: string): void {
  drop(shown.find((t) => t.about === about)?.id ?? 0);
}

/** Removes the toasts whose cause is gone. */
export function dropStale(): void {
  for (const { id } of shown.filter((t) => t.holds?.() === false)) drop(id);
}

/** clear takes all of them away: they were for somebody who is gone. */
export const clear = (): void => void shown.splice(0);

export function drop(id: number): void {
  const i = shown.findIndex((t) => t.id === id);
  if (i >= 0) shown.splice(i, 1);
}
