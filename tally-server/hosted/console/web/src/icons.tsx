/** The console's icons. Screen readers skip them, so each needs a visible text or an ARIA label. */
const RING = "M12 2.5a9.5 9.5 0 1 0 .01 0";

const SHAPES = {
  urn:
    "M7.5 2.5h9M9 2.5v3C5.5 7 4 9.5 4 12.5c0 3.5 2.5 6.5 5 9h6c2.5-2.5 5-5.5 5-9 " +
    "0-3-1.5-5.5-5-7v-3M8.8 13.2l2.3 2.3 4.2-4.7",
  tick: "m5 12.5 4.5 4.5L19 7.5",
  done: `${RING}M7.5 12.5l3 3 6-7`,
  dot: "M12 8a4 4 0 1 0 .01 0M12 10.5a1.5 1.5 0 1 0 .01 0",
  circle: "M12 5a7 7 0 1 0 .01 0",
  clock: `${RING}M12 7v5l3.5 2`,
  info: `${RING}M12 11v6M12 7.4v.1`,
  stop: `${RING}M5.5 5.5l13 13`,
  warning: "M12 3.5 2.5 20h19zM12 10v4.5M12 17.3v.1",
  plus: "M12 5v14M5 12h14",
  minus: "M5 12h14",
  equal: "M6 9h12M6 15h12",
  cross: "M6 6l12 12M18 6 6 18",
  up: "M12 19V5M6 11l6-6 6 6",
  down: "M12 5v14M6 13l6 6 6-6",
  next: "m9 5 7 7-7 7",
  bin: "M4 7h16M9.5 7V4h5v3M6.5 7l1 13h9l1-13",
  pen: "m4 20 1-5L16 4l4 4L9 19z",
  copy: "M8.5 8.5h12v12h-12zM4 15.5v-12h11",
  download: "M12 4v11M7.5 11l4.5 4.5 4.5-4.5M4.5 20h15",
  camera: "M3 7.5h4l2-3h6l2 3h4v12H3zM12 9.5a3.5 3.5 0 1 0 .01 0",
  mail: "M3 5.5h18v13H3zM3 6.5l9 7 9-7",
  lock: "M5 10.5h14v10H5zM8 10.5V8a4 4 0 0 1 8 0v2.5",
  phone: "M6.5 2.5h11v19h-11zM11 18h2",
  sheet: "M3.5 4h17v16h-17zM3.5 9.5h17M3.5 14.7h17M9.5 4v16",
  printer: "M7 8V3.5h10V8M7 17H3.5V8h17v9H17M7 13h10v7.5H7z",
  server: "M3 4h18v7H3zM3 13h18v7H3zM6.5 7.5v.1M6.5 16.5v.1",
  person: "M12 4a4 4 0 1 0 .01 0M4.5 21a7.5 7 0 0 1 15 0z",
  people:
    "M9 4.5a3.5 3.5 0 1 0 .01 0M2.5 20a6.5 6.5 0 0 1 13 0" +
    "M16 4.7a3.5 3.5 0 0 1 0 6.6M18.5 14.6a6.5 6.5 0 0 1 3 5.4",
};

export type Shape = keyof typeof SHAPES;

export const Icon = ({ shape }: { shape: Shape }) => (
  <svg class="i" viewBox="0 0 24 24" aria-hidden="true">
    <path d={SHAPES[shape]} />
  </svg>
);
