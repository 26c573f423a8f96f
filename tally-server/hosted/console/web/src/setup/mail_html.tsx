/** Draws the HTML part of a mail (mail_html.c). The console's content security policy rules out
 * parsing HTML, so this reads the few tags that mails use. Links are drawn but lead nowhere. */
import type { ComponentChild } from "preact";

const ENTITIES: Record<string, string> = { "&lt;": "<", "&gt;": ">", "&amp;": "&", "&quot;": '"' };

/** Takes tokens up to the closing tag of the current element. */
function take(tokens: string[]): ComponentChild[] {
  const children: ComponentChild[] = [];
  for (let token; (token = tokens.shift()) !== undefined && !token.startsWith("</"); ) {
    const tag = token;
    const value = (name: string) => new RegExp(` ${name}="([^"]*)"`).exec(tag)?.[1] ?? "";
    const style = value("style");
    if (token === "<br>") children.push(<br />);
    else if (token.startsWith("<img"))
      children.push(<img alt="" style={style} src={value("src")} height={value("height")} />);
    else if (!token.startsWith("<"))
      children.push(token.replace(/&\w+;/g, (e) => ENTITIES[e] ?? e));
    else if (/^<(a|span) /.test(token)) children.push(<span style={style}>{take(tokens)}</span>);
    else
      children.push(
        <div dir="auto" style={style} class={token.startsWith("<h") ? "strong" : ""}>
          {take(tokens)}
        </div>,
      );
  }
  return children;
}

export const MailHtml = ({ html }: { html: string }) => <>{take(html.split(/(<[^>]*>)/))}</>;
