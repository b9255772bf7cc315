<script module lang="ts">
  // Drawn on 24×24, lines of 1.8.
  const paths = {
    lobby: "M4 11.5 12 4l8 7.5M6 10v9.5h12V10M10 19.5v-5h4v5",
    matches: "M7 4h10v3l-5 5 5 5v3H7v-3l5-5-5-5z",
    flag: "M6 20V5h12l-3 4 3 4H6",
    boards: "M4 20v-6h5v6M9 20V6h6v14M15 20v-9h5v9M3 20h18",
    rules: "M5 4.5h10a3 3 0 0 1 3 3v12H8a3 3 0 0 1-3-3zM5 16.5a3 3 0 0 1 3-3h10M9 8h5",
    profile: "M12 12a4 4 0 1 0 0-8 4 4 0 0 0 0 8zM4.5 20c.8-4 3.6-5.5 7.5-5.5s6.7 1.5 7.5 5.5",
    settings:
      "M4 7h9M17 7h3M4 17h3M11 17h9M15 9.2a2.2 2.2 0 1 0 0-4.4 2.2 2.2 0 0 0 0 4.4zM9 19.2a2.2 2.2 0 1 0 0-4.4 2.2 2.2 0 0 0 0 4.4z",
    theme: "M12 3.5a8.5 8.5 0 1 0 0 17zM12 3.5a8.5 8.5 0 0 1 0 17",
    close: "M6 6l12 12M18 6 6 18",
    tea: "M4 10h12v4.5a5 5 0 0 1-5 5H9a5 5 0 0 1-5-5zM16 11.5h1.5a2.5 2.5 0 0 1 0 5H15.5M8 3.5c-1 1 1 2 0 3.5M12 3.5c-1 1 1 2 0 3.5",
    right: "M9 5.5 15.5 12 9 18.5",
    check: "M5 12.5 10 17.5 19 7",
    keyboard: "M3.5 6.5h17v11h-17zM7 10h.01M10.5 10h.01M14 10h.01M17 10h.01M8 14h8",
    left: "M15 5.5 8.5 12l6.5 6.5",
    sort: "M8 5v14M4.5 15.5 8 19l3.5-3.5M16 19V5M12.5 8.5 16 5l3.5 3.5",
    hints: "M12 20a8 8 0 1 0 0-16 8 8 0 0 0 0 16zM12 15a3 3 0 1 0 0-6 3 3 0 0 0 0 6z",
    auto: "M8 5.5v13l10.5-6.5z",
    sound: "M4 9.5v5h3.5l4.5 4v-13l-4.5 4zM15.5 9a4.5 4.5 0 0 1 0 6M18 6.5a8 8 0 0 1 0 11",
    mute: "M4 9.5v5h3.5l4.5 4v-13l-4.5 4zM15.5 9.5l5 5M20.5 9.5l-5 5",
    log: "M5 5h14v14H5zM8.5 9h7M8.5 12h7M8.5 15h4",
    chat: "M4 5h16v11H12l-5 4v-4H4zM8 9h8M8 12h5",
  };
  export type IconName = keyof typeof paths;
</script>

<script lang="ts">
  let { name, size = 20 }: { name: IconName; size?: number } = $props();
</script>

<svg viewBox="0 0 24 24" width={size} height={size} aria-hidden="true"><path d={paths[name]} /></svg>

<style>
  svg {
    flex: none;
    fill: none;
    stroke: currentColor;
    stroke-width: 1.8;
    stroke-linecap: round;
    stroke-linejoin: round;
  }
</style>
