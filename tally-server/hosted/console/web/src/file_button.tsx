/** A button that opens the file chooser. */
import type { Parent } from "./ui.tsx";

export const FileButton = (
  p: Parent & { id: string; look: string; take: (file: File) => unknown },
) => (
  <label class={`file ${p.look}`}>
    <input
      type="file"
      id={p.id}
      onChange={({ currentTarget: input }) => {
        const file = input.files?.[0];
        if (file) p.take(file);
        input.value = "";
      }}
    />
    {p.children}
  </label>
);
