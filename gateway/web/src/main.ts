import { mount } from "svelte";
import { Api } from "./net/api";
import { late } from "./net/late";
import { onRejected } from "./net/origin";
import { entry } from "./ui/account/entry.svelte";
import App from "./ui/App.svelte";
import "./ui/base.css";
import { install } from "./ui/install.svelte";
import { start } from "./ui/route.svelte";
import { needsSession } from "./ui/standby/needs";
import { t } from "./ui/texts";
import { dress } from "./ui/theme.svelte";
import { toast } from "./ui/toasts.svelte";
import "./ui/tokens.css";

dress();
install.listen();
onRejected((why) => {
  console.warn(why); // for the operator
  toast(t("wrongOrigin", { origin: location.origin }), { ms: 60_000 });
});
const known = new Api(location.origin).resume(); // while the rest is loaded
const client = late(known, async () => {
  const [{ openClient }, { browserTab }] = await Promise.all([import("./net/open"), import("./page/tab")]);
  const tab = browserTab(location.origin, () => needsSession(start(location)));
  const real = openClient({ url: location.origin, known, tab });
  void real.resume();
  return real;
});
mount(App, { target: document.getElementById("app")!, props: { client } });
void entry.load(client);
