// How the page gets the attention of a player who is looking elsewhere.
interface Ways {
  sound: number;
  notify: boolean;
}

/** notified shows a notification if that is allowed. */
async function notified(text: string): Promise<Notification | undefined> {
  if (!("Notification" in globalThis) || Notification.permission !== "granted") return undefined;
  const tag = "teahouse";
  try {
    const note = new Notification(text, { tag });
    note.onclick = () => {
      window.focus();
      note.close();
    };
    return note;
  } catch {
    await navigator.serviceWorker.register("/notify.js"); // on Android only that may
    const worker = await navigator.serviceWorker.ready;
    await worker.showNotification(text, { tag });
    return (await worker.getNotifications({ tag }))[0];
  }
}

export class Attention {
  title: string | null = $state(null); // of the window, until it is looked at
  #audio: AudioContext | undefined;

  /** allow must be called by a tap or key: browsers let a page sound only after one. */
  allow(): void {
    if ("AudioContext" in globalThis) this.#audio ??= new AudioContext();
    void this.#audio?.resume();
  }

  /** call rings a bell, and says what it is about where only title and notifications are seen. */
  call(text: string, title: string, { sound, notify }: Ways): void {
    if (sound > 0) this.#bell(sound / 100);
    if (!document.hidden) return;
    this.title = title;
    const note = notify ? notified(text).catch(() => undefined) : undefined; // else the bell has to do
    const seen = () => {
      if (document.hidden) return;
      document.removeEventListener("visibilitychange", seen);
      this.title = null;
      void note?.then((shown) => shown?.close());
    };
    document.addEventListener("visibilitychange", seen);
  }

  #bell(volume: number): void {
    const audio = this.#audio;
    if (audio?.state !== "running") return;
    for (const [partial, loud] of [
      [1, 0.16],
      [2.76, 0.07],
      [5.4, 0.03],
    ] as const) {
      const tone = new OscillatorNode(audio, { frequency: 880 * partial });
      const gain = new GainNode(audio, { gain: loud * volume });
      gain.gain.exponentialRampToValueAtTime(0.0001, audio.currentTime + 1.2 / partial);
      tone.connect(gain).connect(audio.destination);
      tone.start();
      tone.stop(audio.currentTime + 1.3);
    }
  }
}
