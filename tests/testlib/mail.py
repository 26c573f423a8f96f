"""
mail.py: a parsing policy under which get_content() gives a mail's text, also if it has HTML too.
"""
import email.contentmanager
import email.policy

_contents = email.contentmanager.ContentManager()
_contents.add_get_handler("text", email.contentmanager.raw_data_manager.get_content)
_contents.add_get_handler("multipart/alternative",
                          lambda mail: mail.get_body(("plain",)).get_content())
MAIL_POLICY = email.policy.default.clone(content_manager=_contents)


def html_of(mail):
    """The HTML part, or "" if there is none."""
    part = mail.get_body(("html",))
    return "" if part is None else part.get_content()
