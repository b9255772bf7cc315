import { mount } from "svelte";
import { entry } from "../ui/account/entry.svelte";
import App from "../ui/App.svelte";
import "../ui/base.css";
import { settings } from "../ui/settings.svelte";
import Table from "../ui/table/Table.svelte";
import { dress } from "../ui/theme.svelte";
import { toast } from "../ui/toasts.svelte";
import Toasts from "../ui/Toasts.svelte";
import "../ui/tokens.css";
import { fake } from "./fake";
import { screen, screens } from "./screens";
import { states } from "./states";

const asked = new URLSearchParams(location.search);
const name = asked.get("state") ?? "";
const make = states[name];
const target = document.getElementById("app")!;
if (make || name in screens) {
  Object.assign(settings, { theme: "night", language: "en", motion: "off" });
  for (const [key, value] of asked) {
    if (key in settings) Object.assign(settings, { [key]: value === "true" ? true : value === "false" ? false : value });
  }
  dress();
  entry.loaded = true;
  const client = make ? fake(make()) : screen(name);
  Object.assign(window, { client, settings, toast });
  mount(make ? Table : App, { target, props: { client } });
  if (make) mount(Toasts, { target });
} else {
  target.append(
    ...Object.keys({ ...screens, ...states }).map((state) => {
      const link = document.createElement("a");
      link.href = `?state=${state}`;
      link.textContent = `${state} `;
      return link;
    }),
  );
}
