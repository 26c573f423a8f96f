/** A QR code from the server's rows of 0 and 1. It is black on white in every colour scheme. */
export function Qr({ rows, label }: { rows: readonly string[]; label: string }) {
  const squares = rows.flatMap((row, y) =>
    row.split("").map((bit, x) => (bit === "1" ? `M${x} ${y}h1v1h-1z` : "")),
  );
  return (
    <svg
      class="qr"
      role="img"
      aria-label={label}
      viewBox={`-4 -4 ${rows.length + 8} ${rows.length + 8}`}>
      <path d={squares.join("")} />
    </svg>
  );
}
