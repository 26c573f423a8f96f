/** Forms and dialogs that send one request, and show its refusal at the field that caused it. */
import { createContext } from "preact";
import { useContext, useEffect, useId, useLayoutEffect, useRef } from "preact/hooks";
import { focusField, idOf, Problems } from "./fields.tsx";
import { useAction } from "./hooks.ts";
import type { Store } from "./store.ts";
import type { Summary } from "./types.ts";
import { Button, Failure } from "./ui.tsx";
import type { Parent } from "./ui.tsx";
import { say } from "./words.ts";

/** A suffix for element ids, so that a nested form's ids differ from the outer form's. */
const IdSuffix = createContext("");

interface FormProps extends Parent {
  /** The text of the button that submits. Without it, there is nothing to submit. */
  readonly action?: string | undefined;
  readonly submit?: () => Promise<unknown>;
  readonly isDangerous?: boolean;
  readonly close?: () => void;
}

export function Form({ action, submit, isDangerous, close, children }: FormProps) {
  const { run, isBusy, error, clearError } = useAction();
  const form = useRef<HTMLFormElement>(null);
  const suffix = useContext(IdSuffix);
  const hasField =
    error?.field !== undefined && document.getElementById(idOf(error.field)) !== null;
  useEffect(() => {
    if (hasField) focusField(error.field ?? "");
    else if (error)
      form.current?.querySelector(":scope > .error")?.scrollIntoView({ block: "center" });
  }, [error]);
  const onSubmit = (event: Event): void => {
    event.preventDefault();
    event.stopPropagation();
    // A field that refuses its text still has its earlier value, which must not be sent.
    const refused = (event.currentTarget as Element).querySelector<HTMLElement>("[data-refused]");
    if (refused) refused.focus();
    else if (submit) void run(() => submit().then(close));
  };
  // A text field reports its change on losing the focus, when the buttons must not move.
  const onChange = ({ target }: Event): void => {
    if (hasField && (target as Element).matches("select, [type=radio]")) clearError();
  };
  return (
    <form ref={form} class="stack" noValidate onSubmit={onSubmit} onChange={onChange}>
      <IdSuffix.Provider value={`${suffix}-inner`}>
        <Problems.Provider value={error ? [error] : []}>{children}</Problems.Provider>
      </IdSuffix.Provider>
      {!hasField && <Failure error={error} />}
      <div class="end">
        {close && (
          <Button id={`close${suffix}`} act={close}>
            {say("Back")}
          </Button>
        )}
        {action && (
          <Button
            id={`confirm${suffix}`}
            look={isDangerous ? "btn stop" : "btn go"}
            isDimmed={isBusy}>
            {action}
          </Button>
        )}
      </div>
    </form>
  );
}

interface DialogProps extends FormProps {
  readonly title: string;
  readonly close: () => void;
  readonly look?: string;
}

/** An order may take effect after its dialog has closed, and only then remove the opener. */
function focusHeadingOnRemoval(opener: HTMLElement): void {
  const observer = new MutationObserver(() => {
    if (document.activeElement === opener) return;
    observer.disconnect();
    if (!opener.isConnected && document.activeElement === document.body)
      document.querySelector("h1")?.focus({ preventScroll: true });
  });
  observer.observe(document.body, { childList: true, subtree: true });
}

/** A modal dialog, open for as long as it is rendered. It returns the focus to its opener. */
export function Dialog(p: DialogProps) {
  const titleId = useId();
  const element = useRef<HTMLDialogElement>(null);
  useLayoutEffect(() => {
    const opener = document.activeElement as HTMLElement;
    element.current?.showModal();
    return () =>
      void setTimeout(() => {
        if (document.activeElement === document.body)
          (opener.isConnected ? opener : document.querySelector("h1"))?.focus();
        if (document.activeElement === opener) focusHeadingOnRemoval(opener);
      });
  }, []);
  // Neither Esc nor the browser's Back (page.tsx) may lose a text. The button Back still leaves.
  const markText = (hasText: boolean) => element.current?.toggleAttribute("data-unsent", hasText);
  const onKeyDown = (event: KeyboardEvent): void => {
    if (event.key === "Escape" && element.current?.hasAttribute("data-unsent"))
      event.preventDefault();
  };
  return (
    <dialog
      ref={element}
      class={p.look}
      aria-labelledby={titleId}
      onInput={({ target }) => target instanceof HTMLTextAreaElement && markText(true)}
      onSubmitCapture={() => markText(false)}
      onKeyDown={onKeyDown}
      onClose={p.close}>
      <h2 id={titleId}>{p.title}</h2>
      <Form {...p} />
    </dialog>
  );
}

/**
 * A dialog that confirms a change to the election. `send` gets the revision at which the dialog was
 * opened. If it passes that on, and somebody else has changed the election since, the first attempt
 * is refused with a message that says so.
 */
export function ChangeDialog<E extends Summary>(
  p: DialogProps & { store: Store<E>; send: (revision: number) => Promise<unknown> },
) {
  const seen = useRef(p.store.revision);
  // A change that this tab still has under way, such as a test ballot, is not somebody else's.
  const foreign = useRef(p.store.foreignChanges);
  const submit = async (): Promise<void> => {
    await p.store.enqueue(() => Promise.resolve());
    const revision = p.store.foreignChanges === foreign.current ? p.store.revision : seen.current;
    try {
      await p.send(revision);
    } finally {
      seen.current = p.store.revision;
      foreign.current = p.store.foreignChanges;
    }
  };
  return <Dialog {...p} submit={submit} />;
}

/** A dialog that confirms a command to the server (an "order" in the API). `order` builds the
 * command, and may throw a Refusal if the input is invalid. */
export const OrderDialog = <E extends Summary>(
  p: DialogProps & { store: Store<E>; order: () => object },
) => <ChangeDialog {...p} send={(revision) => p.store.order(p.order(), revision)} />;
