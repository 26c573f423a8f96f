/** The archive that `voter-observer publish --embed` puts into the page. */

export const ARCHIVE = "election.kalpis";

export function fileOf(base64: string): File {
  let letters = "";
  try {
    letters = atob(base64);
  } catch {
    // A damaged archive stays empty, and so fails the check.
  }
  const bytes = new Uint8Array(letters.length);
  for (let i = 0; i < bytes.length; i++) bytes[i] = letters.charCodeAt(i);
  return new File([bytes], ARCHIVE, { type: "application/octet-stream" });
}

/** Returns the embedded archive, if there is one, and makes the page's link download it. */
export function embeddedArchive(base64: string): File | null {
  if (base64 === "") return null;
  const file = fileOf(base64);
  const link = document.querySelector<HTMLAnchorElement>(`a[href="${ARCHIVE}"]`);
  link?.setAttribute("download", ARCHIVE);
  link?.setAttribute("href", URL.createObjectURL(file));
  return file;
}
