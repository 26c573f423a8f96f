/** Files that are dragged onto the page. */

/** Takes a file that is dropped on the element, which has the class "dropping" meanwhile. */
export function acceptDrops(element: HTMLElement, take: (file: File) => unknown): void {
  element.ondragover = (event) => {
    if (!event.dataTransfer?.types.includes("Files")) return;
    event.preventDefault();
    element.classList.add("dropping");
  };
  element.ondragleave = () => element.classList.remove("dropping");
  element.ondrop = (event) => {
    const file = event.dataTransfer?.files[0];
    element.classList.remove("dropping");
    if (file === undefined) return;
    event.preventDefault();
    take(file);
  };
}
