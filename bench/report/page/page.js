// Draws the timeline: charts below each other with one axis, and what happened as lines through all of them.
"use strict";
(() => {
  const { columns, marks, asked } = JSON.parse(document.getElementById("data").textContent);
  const waitColour = columns.outage_ms.some((ms) => ms >= 1000) ? "--bad" : "--one"; // every run has a longest wait, and a short one is no fault
  const staged = columns.stage.some(Boolean);
  const charts = [
    { title: "Players", unit: "", series: [["logged in", "players", "--one"], ["wanted", "players_wanted", "--three"], ["waiting for a table", "players_waiting", "--two"]] },
    { title: asked, unit: "per second", series: [["answered", "moves_per_s", "--one"]], fill: true },
    { title: `${asked}: latency`, unit: "ms", log: true, series: [["p99", "p99_ms", "--strong"], ["p90", "p90_ms", "--mid"], ["p50", "p50_ms", "--soft"]] },
    { title: "Longest wait of a player", unit: "ms", series: [["for a reply or an event", "outage_ms", waitColour], ["lag of the load generator", "swarm_lag_ms", "--three"]], fill: true },
    { title: "CPU cores in use", unit: "", series: [["nodes", "nodes_cores", "--one"], ["gateways", "gateway_cores", "--two"], ["load generator", "swarm_cores", "--three"]] },
    { title: "Memory", unit: "MB", series: [["nodes", "nodes_mb", "--one"], ["gateways", "gateway_mb", "--two"], ["load generator", "swarm_mb", "--three"]] },
  ];
  const colours = { fault: "--bad", back: "--good", term: "--info" };
  const css = (name) => {
    probe.style.color = `var(${name})`;
    return getComputedStyle(probe).color;
  };
  const probe = document.body.appendChild(document.createElement("i"));
  probe.hidden = true;

  // Between two plays nobody measured anything: the lines have a gap there.
  const rows = [];
  columns.t.forEach((t, i) => {
    const from = t - columns.step_s[i];
    if (i && from - columns.t[i - 1] > 1) rows.push([columns.t[i - 1] + 0.001, -1], [from, -1]);
    rows.push([t, i]);
  });
  const times = rows.map(([t]) => t);
  const column = (name) => rows.map(([, i]) => (i < 0 ? null : columns[name][i]));

  const number = (v) => (v == null ? "" : Math.abs(v) >= 100 || Number.isInteger(v) ? Math.round(v).toLocaleString("en") : v.toPrecision(v < 1 ? 2 : 3));
  // A logarithmic axis runs from one round value to another. It marks them all, or on a long axis only the powers of ten.
  const round = Array.from({ length: 11 }, (_, i) => [1, 2, 5].map((digit) => Number(`${digit}e${i - 4}`))).flat();
  const logRange = (_, low, high) => [round.findLast((v) => v < (low || 1)), round.find((v) => v > (high || 1))];
  const logTicks = (_, __, low, high) => round.filter((v, i) => v >= low && v <= high && (i % 3 === 0 || high / low <= 100));
  const clock = (s) => {
    const whole = Math.abs(s - Math.round(s)) < 0.05 ? Math.round(s) : s.toFixed(1);
    if (s < 60) return `${whole} s`;
    const [h, m, rest] = [Math.floor(s / 3600), Math.floor(s / 60) % 60, Math.floor(s % 60)];
    return h ? `${h}:${String(m).padStart(2, "0")}:${String(rest).padStart(2, "0")}` : `${m}:${String(rest).padStart(2, "0")}`;
  };

  const stages = new Map();
  columns.stage.forEach((stage, i) => {
    if (stage) stages.set(stage, { from: stages.get(stage)?.from ?? columns.t[i] - columns.step_s[i], to: columns.t[i] });
  });

  // bands shades every other stage, and names them on the first chart.
  const bands = (named) => (u) => {
    const { ctx, bbox } = u;
    const ratio = devicePixelRatio;
    const clip = (t) => Math.min(Math.max(u.valToPos(t, "x", true), bbox.left), bbox.left + bbox.width);
    ctx.save();
    ctx.font = `${11 * ratio}px system-ui, sans-serif`;
    ctx.textAlign = "center";
    ctx.textBaseline = "alphabetic";
    [...stages].forEach(([stage, { from, to }], i) => {
      const [left, right] = [clip(from), clip(to)];
      ctx.globalAlpha = 0.09;
      ctx.fillStyle = css("--text-2");
      if (i % 2) ctx.fillRect(left, bbox.top, right - left, bbox.height);
      ctx.globalAlpha = 1;
      const name = [`stage ${stage}`, `${stage}`].find((text) => ctx.measureText(text).width + 4 * ratio < right - left);
      if (named && name) ctx.fillText(name, (left + right) / 2, bbox.top - 5 * ratio);
    });
    ctx.restore();
  };

  // lines draws the marks, and on one chart their numbers in the list; those that would lie upon each other are one.
  const lines = (numbered) => (u) => {
    const { ctx, bbox } = u;
    const ratio = devicePixelRatio;
    ctx.save();
    ctx.lineWidth = ratio;
    let labels = [];
    marks.forEach((mark, i) => {
      const x = Math.round(u.valToPos(mark.t, "x", true));
      if (x < bbox.left || x > bbox.left + bbox.width) return;
      const colour = css(colours[mark.kind] ?? "--text-2");
      ctx.strokeStyle = colour;
      ctx.setLineDash(mark.kind === "term" ? [2 * ratio, 3 * ratio] : []);
      ctx.beginPath();
      ctx.moveTo(x, bbox.top);
      ctx.lineTo(x, bbox.top + bbox.height);
      ctx.stroke();
      const last = labels.at(-1);
      if (last && x - last.x < 34 * ratio) {
        last.to = i + 1;
        if (mark.kind === "fault") last.colour = colour; // the worst of them
      } else labels.push({ x, colour, from: i + 1, to: i + 1 });
    });
    if (numbered) {
      ctx.font = `600 ${11 * ratio}px system-ui, sans-serif`;
      ctx.textAlign = "center";
      for (const { x, colour, from, to } of labels) {
        ctx.fillStyle = colour;
        ctx.fillText(from === to ? from : `${from}–${to}`, x, bbox.top - 5 * ratio);
      }
    }
    ctx.restore();
  };

  const numberedChart = staged ? 1 : 0;
  const home = document.getElementById("charts");
  let drawn = [];
  let zooming = false;
  const draw = () => {
    drawn.forEach((u) => u.destroy());
    home.textContent = "";
    const width = home.clientWidth;
    drawn = charts
      .filter(({ series }) => series.some(([, name]) => columns[name].some((v) => v > 0)))
      .map(({ title, unit, series, fill, log }, i) => {
        const box = home.appendChild(document.createElement("div"));
        box.className = "chart";
        const head = box.appendChild(document.createElement("div"));
        const name = head.appendChild(document.createElement("h3"));
        name.textContent = title + " ";
        name.appendChild(document.createElement("small")).textContent = log ? `${unit}, logarithmic` : unit;
        const axis = { stroke: css("--text-2"), grid: { stroke: css("--grid"), width: 1 }, ticks: { show: false }, font: "12px system-ui, sans-serif" };
        return new uPlot(
          {
            width,
            height: width < 500 ? 130 : 150,
            padding: [i > numberedChart ? 8 : 18, 18, 0, 0],
            cursor: { sync: { key: "time" }, y: false, points: { size: 6 } },
            legend: { mount: (_, legend) => head.append(legend) },
            scales: { x: { time: false }, y: log ? { distr: 3, range: logRange } : { range: (_, __, top) => [0, top > 0 ? top * 1.08 : 1] } },
            axes: [
              { ...axis, size: 26, values: (_, all) => all.map(clock) },
              { ...axis, size: 52, space: 30, values: (_, all) => all.map(number), ...(log && { splits: logTicks, filter: (_, all) => all }) },
            ],
            series: [
              { label: "at", value: (_, v) => (v == null ? "" : clock(v)) },
              ...series.map(([label, , colour]) => ({
                label,
                stroke: css(colour),
                width: 1.75,
                fill: fill && css(colour).replace("rgb(", "rgba(").replace(")", ", 0.14)"),
                points: { show: rows.length < 3 },
                value: (_, v) => (v == null ? "" : `${number(v)} ${unit === "per second" ? "" : unit}`),
              })),
            ],
            hooks: {
              drawClear: [bands(i === 0)],
              draw: [lines(i === numberedChart)],
              setScale: [
                (u, key) => {
                  if (key !== "x" || zooming) return;
                  zooming = true;
                  const { min, max } = u.scales.x;
                  drawn.forEach((other) => other !== u && other.setScale("x", { min, max }));
                  zooming = false;
                },
              ],
            },
          },
          [times, ...series.map(([, name]) => (log ? column(name).map((v) => v || null) : column(name)))],
          box,
        );
      });
  };
  draw();
  matchMedia("(prefers-color-scheme: dark)").addEventListener("change", draw);
  let width = home.clientWidth;
  new ResizeObserver(() => {
    if (home.clientWidth === width) return;
    width = home.clientWidth;
    drawn.forEach((u) => u.setSize({ width, height: u.height }));
  }).observe(home);
})();
